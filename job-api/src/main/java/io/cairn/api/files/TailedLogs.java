package io.cairn.api.files;

import io.cairn.api.InputSplit;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.ForeignFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logs that one instance reads, with their positions. Of the task's thread. */
final class TailedLogs {
  private static final Logger log = LoggerFactory.getLogger(TailedLogs.class);

  private final TaskContext context;
  private final WatchedLogs directory;
  private final OperatorState<TailedFile> kept;
  private final LogOwners owners;
  private final NavigableMap<String, LogFiles> logs = new TreeMap<>();

  /** The log that was read last. The others come first, so that a busy one starves none. */
  private String lastRead = "";

  /** Holds the watermark while nobody knows which logs there are. */
  private @Nullable InputSplit unknownLogs;

  /** Goes on from what the checkpoint knows. */
  TailedLogs(TaskContext context, WatchedLogs directory) {
    this.context = context;
    this.directory = directory;
    this.kept =
        context.operatorState(
            "tailed-files",
            Serializers.records(TailedFile.class),
            OperatorState.Redistribution.UNION);
    List<TailedFile> restored = kept.get();
    this.owners = new LogOwners(context, !restored.isEmpty());
    owners.remember(restored.stream().map(TailedFile::log).toList());
    for (TailedFile one : restored) {
      if (owners.isOwn(one.log())) {
        logOf(one.log()).add(new LogReading(one));
      }
    }
  }

  private LogFiles logOf(String name) {
    return logs.computeIfAbsent(
        name,
        unused ->
            new LogFiles(name, directory.files(), context.inputSplit(name), context.metrics()));
  }

  /**
   * Takes the first listing.
   *
   * @param fromNow whether a job that starts from nothing leaves out what is there
   */
  void begin(DirectoryLooks.Look look, boolean fromNow) throws IOException {
    boolean skips = fromNow && owners.isFresh();
    update(look, !skips);
    if (skips) {
      for (LogFiles one : logs.values()) {
        one.skip();
      }
    }
  }

  /** Takes a later listing. */
  void update(DirectoryLooks.Look look) throws IOException {
    update(look, true);
  }

  private void update(DirectoryLooks.Look look, boolean patient) throws IOException {
    Set<String> known = new HashSet<>(logs.keySet());
    known.addAll(owners.remembered());
    Map<String, List<ForeignFile>> byLog = directory.byLog(look.files(), known);
    owners.remember(byLog.keySet());
    known.addAll(byLog.keySet());
    byLog.keySet().stream().filter(owners::isOwn).forEach(this::logOf);
    for (String name : List.copyOf(logs.keySet())) {
      String parent = LogNames.logOf(name, known);
      if (!parent.equals(name) && !byLog.containsKey(name) && known.contains(parent)) {
        merge(name, parent);
      }
    }
    IOException failure = null;
    for (Map.Entry<String, LogFiles> one : logs.entrySet()) {
      List<ForeignFile> files = byLog.getOrDefault(one.getKey(), List.of());
      try {
        one.getValue().update(files, look.nanos(), byLog.isEmpty(), patient);
      } catch (IOException e) { // One log that cannot be read does not stop the others.
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * {@code app-2026-12-01.log} was taken for a log of its own, and now there is {@code app.log}.
   */
  private void merge(String name, String parent) {
    LogFiles dated = logOf(name);
    if (owners.isOwn(parent)) {
      dated.readings().forEach(logOf(parent)::add);
    } else if (logs.size() == 1) {
      unknownLogs = dated.part(); // An instance without any split would hold the watermark.
    }
    if (!owners.isOwn(parent) && !dated.readings().isEmpty()) {
      log.warn(
          "{} belongs to {}, whose instance reads it again. To prevent that from now on, run this"
              + " source once with parallelism 1",
          directory.files().called(name),
          parent);
    }
    logs.remove(name);
    if (!logs.isEmpty()) {
      dated.part().end();
    }
  }

  /** Loads the next lines of any log. */
  <T> Optional<TailedLines<T>> load(long now) throws IOException {
    List<String> inTurn = new ArrayList<>(logs.tailMap(lastRead, false).keySet());
    inTurn.addAll(logs.headMap(lastRead, true).keySet());
    for (String name : inTurn) {
      LogFiles one = logOf(name);
      for (var next = one.next(); next.isPresent(); next = one.next()) {
        Optional<TailedLines<T>> lines = TailedLines.load(directory.files(), one, next.get(), now);
        if (lines.isPresent()) {
          lastRead = name;
          return lines;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Says of each log whether it is idle. The watermark waits for all others.
   *
   * @param proofAgeNanos the age of the listing that shows what there is; negative without one
   */
  void tellIdleness(long proofAgeNanos) {
    boolean proved = proofAgeNanos >= 0;
    if (!proved && logs.isEmpty() && unknownLogs == null) {
      unknownLogs = context.inputSplit("/");
    }
    if (unknownLogs != null) {
      tell(unknownLogs, proved, proofAgeNanos);
    }
    for (LogFiles one : logs.values()) {
      tell(one.part(), proved && one.isReadToItsEnd(), proofAgeNanos);
    }
  }

  private static void tell(InputSplit part, boolean idle, long proofAgeNanos) {
    if (idle) {
      part.idle(proofAgeNanos);
    } else {
      part.pause(true);
    }
  }

  /** Makes the positions part of the next checkpoint. */
  void keep() {
    kept.set(
        logs.values().stream()
            .flatMap(one -> one.readings().stream())
            .map(LogReading::known)
            .toList());
    owners.keep();
  }

  /** Bytes that the last listing has shown and that are not read. */
  long left() {
    return logs.values().stream()
        .flatMap(one -> one.readings().stream())
        .mapToLong(LogReading::left)
        .sum();
  }
}
