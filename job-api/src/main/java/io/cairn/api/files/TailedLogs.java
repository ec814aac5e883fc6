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

/**
 * The logs that one parallel instance of a {@link TailSource} reads, with the read positions in
 * their files. A <em>log</em> is a file such as {@code app.log} together with its rotated copies.
 * This class learns about files from periodic listings of the directory. Only the task's thread may
 * use this class.
 */
final class TailedLogs {
  private static final Logger log = LoggerFactory.getLogger(TailedLogs.class);

  private final TaskContext context;
  private final WatchedLogs directory;
  private final OperatorState<TailedFile> kept;
  private final LogOwners owners;
  private final NavigableMap<String, LogFiles> logs = new TreeMap<>();

  /**
   * The log that was read last. The others are tried first, so that a busy log cannot starve them.
   */
  private String lastRead = "";

  /** A placeholder split that holds the watermark back until the source knows which logs exist. */
  private @Nullable InputSplit unknownLogs;

  /** Restores the positions from the task's state. */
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
   * Applies the first listing.
   *
   * @param fromNow whether a job without a checkpoint skips the lines that already exist
   */
  void begin(DirectoryLister.Listing listing, boolean fromNow) throws IOException {
    boolean skips = fromNow && owners.isFresh();
    update(listing, !skips);
    if (skips) {
      for (LogFiles one : logs.values()) {
        one.skip();
      }
    }
  }

  /** Applies a later listing. */
  void update(DirectoryLister.Listing listing) throws IOException {
    update(listing, true);
  }

  private void update(DirectoryLister.Listing listing, boolean patient) throws IOException {
    Set<String> known = new HashSet<>(logs.keySet());
    known.addAll(owners.remembered());
    Map<String, List<ForeignFile>> byLog = directory.byLog(listing.files(), known);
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
        one.getValue().update(files, listing.nanos(), byLog.isEmpty(), patient);
      } catch (IOException e) { // An unreadable log must not stop the others.
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Merges a supposed log into the log to which it really belongs. For example, {@code
   * app-2026-12-01.log} counts as a log of its own until {@code app.log} appears.
   */
  private void merge(String name, String parent) {
    LogFiles dated = logOf(name);
    if (owners.isOwn(parent)) {
      dated.readings().forEach(logOf(parent)::add);
    } else if (logs.size() == 1) {
      // Keep the split as a placeholder, because an instance without any split would hold the
      // watermark back.
      unknownLogs = dated.split();
    }
    if (!owners.isOwn(parent) && !dated.readings().isEmpty()) {
      log.warn(
          "{} belongs to the log {}, so another task reads it again. To prevent that, run this"
              + " source once with parallelism 1",
          directory.files().displayName(name),
          parent);
    }
    logs.remove(name);
    if (!logs.isEmpty()) {
      dated.split().end();
    }
  }

  /** Loads the next lines, taking the logs in turn. Returns nothing if no log has any. */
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
   * Reports for each log whether it is idle. The watermark waits for the logs that are not.
   *
   * @param proofAgeNanos the age of the last listing, or a negative number if there is no recent
   *     one
   */
  void reportIdleness(long proofAgeNanos) {
    boolean proved = proofAgeNanos >= 0;
    if (!proved && logs.isEmpty() && unknownLogs == null) {
      unknownLogs = context.inputSplit("/");
    }
    if (unknownLogs != null) {
      report(unknownLogs, proved, proofAgeNanos);
    }
    for (LogFiles one : logs.values()) {
      report(one.split(), proved && one.isReadToItsEnd(), proofAgeNanos);
    }
  }

  private static void report(InputSplit split, boolean idle, long proofAgeNanos) {
    if (idle) {
      split.idle(proofAgeNanos);
    } else {
      split.pause(true);
    }
  }

  /** Writes the positions to the state, for the next checkpoint. */
  void keep() {
    kept.set(
        logs.values().stream()
            .flatMap(one -> one.readings().stream())
            .map(LogReading::known)
            .toList());
    owners.keep();
  }

  /** Returns how many of the bytes in the last listing are unread. */
  long left() {
    return logs.values().stream()
        .flatMap(one -> one.readings().stream())
        .mapToLong(LogReading::left)
        .sum();
  }
}
