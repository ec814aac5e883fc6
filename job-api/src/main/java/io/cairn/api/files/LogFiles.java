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
 * Tracks the files of one log that a source follows, such as {@code app.log} and its rotated
 * copies. It knows how far each file has been read. Only the task's thread may use this class.
 *
 * <p>The source lists the directory once a second. Whenever a listing shows changed names, lengths
 * or times, this class identifies each known file again by its content. It first tries the name
 * under which the file was last seen, and then the other names.
 */
final class LogFiles {
  private static final Logger log = LoggerFactory.getLogger(LogFiles.class);

  /** A compressed file that has not grown for this long counts as complete. */
  private static final long COMPRESSED_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * A known file that disappears may be remembered for a whole day, but only if no more than this
   * many files are missing. The limit exists because each missing file is searched for once a
   * second.
   */
  private static final int MOST_MISSING = 32;

  private final String name;
  private final InputFiles store;
  private final InputSplit split;
  private final TaskMetrics.Counter skipped;
  private final List<LogReading> readings = new ArrayList<>();

  /** The files in the last listing, by path. */
  private Map<String, ForeignFile> seen = Map.of();

  /**
   * Whether the next listing must compare contents even if names, lengths and times are unchanged.
   */
  private boolean unsure;

  /** Whether there are files that will be read but are not in {@link #readings} yet. */
  private boolean behind;

  /**
   * The new files that are not read yet, because they may be copies of other files, or because
   * their compression may not have finished.
   */
  private final Map<String, Waiting> waiting = new HashMap<>();

  /** The files that have already caused a warning about an unsupported compression. */
  private final Set<String> unsupported = new HashSet<>();

  private record Waiting(long length, long sinceNanos) {}

  LogFiles(String name, InputFiles store, InputSplit split, TaskMetrics metrics) {
    this.name = name;
    this.store = store;
    this.split = split;
    this.skipped = metrics.counter("skipped_files");
  }

  InputSplit split() {
    return split;
  }

  List<LogReading> readings() {
    return readings;
  }

  /**
   * Adds a file that was restored from a checkpoint, or that was previously mistaken for a separate
   * log.
   */
  void add(LogReading reading) {
    reading.set(reading.known().ofLog(name));
    readings.add(reading);
  }

  /**
   * Applies a new listing.
   *
   * @param there the listed files that belong to this log
   * @param empty whether the directory has no log files at all
   * @param patient whether to wait until a compressed file is certainly complete
   */
  void update(List<ForeignFile> there, long now, boolean empty, boolean patient)
      throws IOException {
    Map<String, ForeignFile> listed = new LinkedHashMap<>();
    there.stream()
        .sorted(Comparator.comparing(ForeignFile::path, LogNames.oldestFirst(name)))
        .forEach(file -> listed.put(file.path(), file));
    Map<String, ForeignFile> before = seen.keySet().equals(listed.keySet()) ? seen : Map.of();
    seen = Map.of(); // If this method fails, the next call must compare all files again.
    unsure = false;
    behind = true;
    Map<String, ForeignFile> free = new LinkedHashMap<>(listed);
    // Files that could be mistaken for others are matched last.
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
    } catch (NoSuchFileException e) { // The file has been renamed since the listing.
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
      if (one.isCompressed() && !content.isCompressed() && file.equals(name)) {
        return false; // This is the log's active file, which merely begins like the old one.
      }
      if (content.isCompressed() && !one.isCompressed()) {
        one.compressedAs(content.compressedFingerprint());
      }
      return true;
    }
  }

  /**
   * Searches for a known file among the listed files that are not matched yet, and returns whether
   * it was found.
   */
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

  /**
   * Warns about missing files that may have had unread lines, and forgets those that are long gone.
   */
  private void forget(long now) {
    for (LogReading one : readings) {
      boolean current = one.known().name().equals(name) && !one.isCompressed();
      if (one.becomesLost(now) && (one.hasUnread() || current)) {
        skipped.increment();
        log.warn(
            "{} was deleted, truncated or moved away; {} not read unless it comes back",
            store.displayName(one.known().name()),
            one.hasUnread()
                ? "it had more than the "
                    + one.known().read()
                    + " bytes that were read, and the rest is"
                : "whatever was written after byte " + one.known().read() + " is");
      }
    }
    boolean crowded = readings.stream().filter(LogReading::isMissing).count() > MOST_MISSING;
    readings.removeIf(one -> one.isForgotten(now, crowded));
  }

  /**
   * Starts tracking the listed files that match no known file. Older files come first, so that
   * lines are read in the order in which they were written.
   *
   * @return false if this method stopped at a file that may still be being compressed. The newer
   *     files then have to wait.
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
          continue; // A known file has been renamed to this name since the listing.
        }
        if (patient
            && content.isCompressed()
            && waitedNanos(path, content, now) < COMPRESSED_AFTER_NANOS) {
          return false;
        }
        byte[] start = content.start();
        if (start.length > 0) {
          LogReading fresh =
              new LogReading(TailedFile.fresh(name, path, start, content.compressedFingerprint()));
          fresh.seen(path, now, file.length());
          readings.add(fresh);
        }
      }
    }
    return true;
  }

  /**
   * Returns whether a file must be ignored. That is the case if its compression is not supported,
   * or if the file is still too short to identify its compression.
   */
  private boolean isLeftOut(String path, LogContent content) throws IOException {
    if (content.isCompressed()) {
      return false;
    }
    boolean named = !LogNames.withoutCompression(path).equals(path);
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
            + " compressed are missing; use gzip, zstd or logrotate's delaycompress",
        store.displayName(path));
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

  /** Returns for how long a file has had its present length. */
  private long waitedNanos(String path, LogContent content, long now) {
    Waiting before = waiting.get(path);
    if (before == null || before.length() != content.length()) {
      waiting.put(path, new Waiting(content.length(), now));
      return 0;
    }
    return now - before.sinceNanos();
  }

  /**
   * Returns whether a file is a copy of another one. A copy exists while a file is being
   * compressed. It also exists when logrotate's {@code copytruncate} has copied a log but not yet
   * truncated it. Short files may be equal by chance, so they count as copies only for a limited
   * time.
   */
  private boolean isCopy(String path, LogContent content, long now) throws IOException {
    if (content.isCompressed()) {
      return hasReading(LogNames.withoutCompression(path));
    }
    if (path.equals(name) || !(isKnown(content) || isBeginningOfNewest(content))) {
      return false;
    }
    long waited = waitedNanos(path, content, now);
    // The log's active file may just have been truncated or renamed, so that this file now holds
    // the only copy of its content. To notice that, the next listing must compare the contents
    // again.
    unsure |= waited < COMPRESSED_AFTER_NANOS;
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

  /**
   * Makes the next listing compare all files again, because a file has changed since the last
   * listing.
   */
  void lookAgain() {
    seen = Map.of();
    behind = true;
  }

  /** Returns whether everything in the last listing has been read. */
  boolean isReadToItsEnd() {
    for (LogReading one : readings) {
      if (one.left() > 0) {
        return false;
      }
    }
    return !behind;
  }

  /** Marks all complete lines that exist now as read. */
  void skip() throws IOException {
    for (LogReading one : readings) {
      try (LogContent content = open(one.known().name())) {
        if (content != null) {
          long end = content.isCompressed() ? TailedFile.ALL : content.lastLineEnd();
          long fingerprint = content.isCompressed() ? Fingerprint.UNKNOWN : content.endAt(end);
          one.set(one.known().readTo(end, fingerprint));
        }
      }
    }
  }

  /** Returns the oldest file that has something to read. */
  Optional<LogReading> next() {
    return readings.stream().filter(one -> one.left() > 0).findFirst();
  }
}
