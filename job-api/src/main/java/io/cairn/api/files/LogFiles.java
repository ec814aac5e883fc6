package io.cairn.api.files;

import io.cairn.api.InputSplit;
import io.cairn.api.TaskMetrics;
import io.cairn.storage.blob.ForeignFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one log, each with how far it is read. Whenever names, lengths or times have
 * changed, each is looked for by its content: under its name first, then under the others. Of the
 * task's thread.
 */
final class LogFiles {
  private static final Logger log = LoggerFactory.getLogger(LogFiles.class);

  /** Whoever packs a file does not pause for so long. */
  private static final long PACKED_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Each missing file is looked for once a second, so only this many are remembered for long. */
  private static final int MOST_MISSING = 32;

  private final String name;
  private final InputFiles store;
  private final InputSplit part;
  private final TaskMetrics.Counter skipped;
  private final List<LogReading> readings = new ArrayList<>();

  /** The files of the last look, by path. */
  private Map<String, ForeignFile> seen = Map.of();

  /** Whether the next look has to begin with the contents, whatever the names are. */
  private boolean unsure;

  /** Whether files are there that will be read, but are not among the readings yet. */
  private boolean behind;

  /** Files that may be copies, or be packed right now. */
  private final Map<String, Waiting> waiting = new HashMap<>();

  /** Files that cannot be unpacked here, and of which a person was told. */
  private final Set<String> unsupported = new HashSet<>();

  private record Waiting(long length, long sinceNanos) {}

  LogFiles(String name, InputFiles store, InputSplit part, TaskMetrics metrics) {
    this.name = name;
    this.store = store;
    this.part = part;
    this.skipped = metrics.counter("skipped_files");
  }

  InputSplit part() {
    return part;
  }

  List<LogReading> readings() {
    return readings;
  }

  /** Adds a file that a checkpoint knows, or that was taken for a log of its own. */
  void add(LogReading reading) {
    reading.set(reading.known().ofLog(name));
    readings.add(reading);
  }

  /**
   * Takes note of what is there now.
   *
   * @param there the files of this log
   * @param empty whether the directory has no file of any log
   * @param patient whether to wait until a packed file is surely complete
   */
  void update(List<ForeignFile> there, long now, boolean empty, boolean patient)
      throws IOException {
    Map<String, ForeignFile> listed = new LinkedHashMap<>();
    there.stream()
        .sorted(Comparator.comparing(ForeignFile::path, LogNames.oldestFirst(name)))
        .forEach(file -> listed.put(file.path(), file));
    Map<String, ForeignFile> before = seen.keySet().equals(listed.keySet()) ? seen : Map.of();
    seen = Map.of(); // if this fails, all of it is to be done again
    unsure = false;
    behind = true;
    Map<String, ForeignFile> free = new LinkedHashMap<>(listed);
    // Those that could be mistaken for other files choose last.
    for (boolean indistinct : List.of(false, true)) {
      List<LogReading> some =
          readings.stream()
              .filter(one -> one.isIndistinct() == indistinct)
              .sorted(Comparator.comparingLong((LogReading one) -> one.known().read()).reversed())
              .toList();
      for (LogReading lost : notUnderTheirNames(some, free, before, now)) {
        if (!find(lost, free, now)) {
          lost.notSeen(now, empty);
        }
      }
    }
    forget(now);
    behind = !begin(free, now, patient);
    readings.sort(Comparator.comparing(one -> one.known().name(), LogNames.oldestFirst(name)));
    waiting.keySet().retainAll(free.keySet());
    unsupported.retainAll(free.keySet());
    rank(now);
    seen = unsure ? Map.of() : listed;
  }

  private List<LogReading> notUnderTheirNames(
      List<LogReading> some,
      Map<String, ForeignFile> free,
      Map<String, ForeignFile> before,
      long now)
      throws IOException {
    List<LogReading> lost = new ArrayList<>();
    for (LogReading one : some) {
      String under = one.known().name();
      ForeignFile file = free.get(under);
      if (file != null
          && ((!one.isMissing() && file.equals(before.get(under))) || is(under, one))) {
        one.seen(under, now, file.length());
        free.remove(under);
      } else {
        lost.add(one);
      }
    }
    return lost;
  }

  private void rank(long now) {
    boolean hasNewer = false;
    for (int i = readings.size() - 1; i >= 0; i--) {
      readings.get(i).ranked(hasNewer, now);
      hasNewer |= !readings.get(i).isMissing();
    }
  }

  private @Nullable LogContent open(String file) throws IOException {
    try {
      return LogContent.open(store, file);
    } catch (NoSuchFileException e) { // renamed since the directory was read
      return null;
    }
  }

  private boolean is(String file, LogReading one) throws IOException {
    if (unsupported.contains(file)) {
      return false;
    }
    try (LogContent content = open(file)) {
      if (content == null || !content.is(one.known())) {
        return false;
      }
      if (one.isPacked() && !content.isPacked() && file.equals(name)) {
        return false; // The current file only begins as an old one did.
      }
      if (content.isPacked() && !one.isPacked()) {
        one.packedAs(content.packedPrint());
      }
      return true;
    }
  }

  /** One that is not where it was may have another name now. */
  private boolean find(LogReading one, Map<String, ForeignFile> free, long now) throws IOException {
    for (ForeignFile file : free.values()) {
      if (is(file.path(), one)) {
        one.seen(file.path(), now, file.length());
        free.remove(file.path());
        return true;
      }
    }
    return false;
  }

  /** Tells of files that have gone while they may have had more lines, and forgets old ones. */
  private void forget(long now) {
    for (LogReading one : readings) {
      boolean current = one.known().name().equals(name) && !one.isPacked();
      if (one.becomesLost(now) && (one.hasUnread() || current)) {
        skipped.increment();
        log.warn(
            "{} was deleted, truncated or moved away; {} not read unless it comes back",
            store.called(one.known().name()),
            one.hasUnread()
                ? "it had more than the " + one.known().read() + " bytes that were read, which is"
                : "whatever was written after byte " + one.known().read() + " is");
      }
    }
    boolean crowded = readings.stream().filter(LogReading::isMissing).count() > MOST_MISSING;
    readings.removeIf(one -> one.isForgotten(now, crowded));
  }

  /**
   * What nobody knows is new; the older files first, so that no line overtakes an older one.
   *
   * @return false if some have to wait for a file that may still be being packed
   */
  private boolean begin(Map<String, ForeignFile> free, long now, boolean patient)
      throws IOException {
    for (ForeignFile file : free.values()) {
      String path = file.path();
      if (file.length() == 0 || unsupported.contains(path)) {
        continue;
      }
      try (LogContent content = open(path)) {
        if (content == null
            || content.length() == 0
            || isLeftOut(path, content)
            || isCopy(path, content, now)) {
          continue;
        }
        if (content.length() != file.length() && isKnown(content)) {
          unsure = true;
          continue; // renamed since the directory was read
        }
        if (patient && content.isPacked() && waitedNanos(path, content, now) < PACKED_AFTER_NANOS) {
          return false;
        }
        byte[] start = content.start();
        if (start.length > 0) {
          LogReading fresh =
              new LogReading(TailedFile.fresh(name, path, start, content.packedPrint()));
          fresh.seen(path, now, file.length());
          readings.add(fresh);
        }
      }
    }
    return true;
  }

  /** Whether it is compressed in a way that cannot be read here, or too short to tell. */
  private boolean isLeftOut(String path, LogContent content) throws IOException {
    if (content.isPacked()) {
      return false;
    }
    boolean named = !LogNames.unpacked(path).equals(path);
    if (named && content.length() < Compression.HEAD_BYTES) {
      return true;
    }
    if (!(named && !path.endsWith(".gz")) && UnsupportedCompression.of(content.file()).isEmpty()) {
      return false;
    }
    unsupported.add(path);
    skipped.increment();
    log.warn(
        "{} is left out: only gzip and zstd can be read. Lines that were not read before it was"
            + " compressed are missing; use one of these, or logrotate's delaycompress",
        store.called(path));
    return true;
  }

  private boolean isKnown(LogContent content) throws IOException {
    for (LogReading one : readings) {
      if (!one.isIndistinct() && content.is(one.known())) {
        return true;
      }
    }
    return false;
  }

  /** How long a file has had this length. */
  private long waitedNanos(String path, LogContent content, long now) {
    Waiting before = waiting.get(path);
    if (before == null || before.length() != content.length()) {
      waiting.put(path, new Waiting(content.length(), now));
      return 0;
    }
    return now - before.sinceNanos();
  }

  /**
   * Whether it is what another file holds: while somebody packs that, or has copied the newest and
   * is about to cut it off. Short ones may be alike by chance, which time tells.
   */
  private boolean isCopy(String path, LogContent content, long now) throws IOException {
    if (content.isPacked()) {
      return hasReading(LogNames.unpacked(path));
    }
    if (path.equals(name) || !(isKnown(content) || isBeginningOfNewest(content))) {
      return false;
    }
    long waited = waitedNanos(path, content, now);
    unsure |= waited < PACKED_AFTER_NANOS; // it may be what was just cut off or renamed
    return content.length() >= Fingerprint.START_BYTES || waited < LogReading.CLOSED_AFTER_NANOS;
  }

  private boolean isBeginningOfNewest(LogContent content) throws IOException {
    try (LogContent newest = open(name)) {
      return newest != null && content.isBeginningOf(newest);
    }
  }

  private boolean hasReading(String path) {
    return readings.stream().anyMatch(one -> !one.isMissing() && one.known().name().equals(path));
  }

  /** What is there turned out to be something else: each file is to be looked for anew. */
  void lookAgain() {
    seen = Map.of();
    behind = true;
  }

  /** Whether all that the last listing has shown is read. */
  boolean isReadToItsEnd() {
    for (LogReading one : readings) {
      if (one.left() > 0) {
        return false;
      }
    }
    return !behind;
  }

  /** All that is there now counts as read. */
  void skip() throws IOException {
    for (LogReading one : readings) {
      try (LogContent content = open(one.known().name())) {
        if (content != null) {
          long end = content.isPacked() ? TailedFile.ALL : content.lastLineEnd();
          long print = content.isPacked() ? Fingerprint.UNKNOWN : content.endAt(end);
          one.set(one.known().readTo(end, print));
        }
      }
    }
  }

  /** The oldest file in which there is something to read. */
  Optional<LogReading> next() {
    return readings.stream().filter(one -> one.left() > 0).findFirst();
  }
}
