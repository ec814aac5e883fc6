package io.cairn.api.files;

import io.cairn.api.InputTimestamps;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the watermark of a {@link FileSource} behind the files that the task knows and has not read
 * to their end. Each file is in order by itself, but two files may cover the same time. Only the
 * task's thread may use this class.
 *
 * <p>A file that waits for its turn holds the watermark at its first records, at which this class
 * looks in advance. The watermark therefore still advances through files that follow each other in
 * time. A file that is still being written holds the watermark where the task was when the file
 * appeared. Nothing is stored, so a restarted task looks at its files again.
 */
final class UnreadFiles<T> {
  /** The records of one look. There are several, because the first may have a wrong date. */
  private static final int RECORDS_PER_LOOK = 32;

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final InputTimestamps timestamps;
  private final SplitReader<T> reader;
  private final Set<FileSplit> unseen = new LinkedHashSet<>();
  private final Map<FileSplit, Start> starts = new HashMap<>();
  private final NavigableSet<Start> byTime =
      new TreeSet<>(Comparator.comparingLong(Start::millis).thenComparing(Start::split));

  /** The timestamps at which the incomplete files hold the watermark, by path. */
  private final Map<String, Long> incomplete = new HashMap<>();

  private @Nullable FileSplit current;
  private long newestOfCurrent = UNKNOWN;
  private long newest = UNKNOWN;

  private record Start(long millis, FileSplit split) {}

  /**
   * Creates an instance that knows no file.
   *
   * @param reader a reader that nobody else uses
   */
  UnreadFiles(InputTimestamps timestamps, SplitReader<T> reader) {
    this.timestamps = timestamps;
    this.reader = reader;
  }

  /** Adds a split that waits. One that is repeated is out of order anyway, and holds nothing. */
  void add(FileSplit split) {
    if (split.pass() == 0 && split.left() > 0) {
      unseen.add(split);
    }
  }

  /** Sets the files that are known, but whose writers may not have finished. */
  void expect(Set<String> paths) {
    incomplete.keySet().retainAll(paths);
    paths.forEach(path -> incomplete.putIfAbsent(path, newest));
  }

  /** Notes that the task has finished its split, and goes on with the given one, if any. */
  void begin(@Nullable FileSplit next) {
    noteProgress();
    if (current != null) {
      incomplete.computeIfPresent(current.file(), (path, held) -> Math.max(held, newestOfCurrent));
    }
    current = next;
    newestOfCurrent = next == null ? UNKNOWN : remove(next);
  }

  /** Forgets the splits of a file that the task skips. */
  void removeFile(String name) {
    unseen.removeIf(split -> split.file().equals(name));
    List.copyOf(starts.keySet()).stream()
        .filter(split -> split.file().equals(name))
        .forEach(this::remove);
  }

  private long remove(FileSplit split) {
    unseen.remove(split);
    Start start = starts.remove(split);
    if (start == null) {
      return UNKNOWN;
    }
    byTime.remove(start);
    return start.millis();
  }

  /**
   * Looks at a few records of a split whose first timestamp is unknown.
   *
   * @return false if there is no such split
   * @throws StoreAwayException if the store does not answer; the look can be repeated
   */
  boolean lookAhead() throws IOException {
    if (unseen.isEmpty()) {
      return false;
    }
    FileSplit split = unseen.iterator().next();
    long first = Long.MAX_VALUE;
    try {
      RecordReader<T> records = reader.readerOf(split);
      for (int i = 0; i < RECORDS_PER_LOOK && records.position() < split.to(); i++) {
        first = Math.min(first, nextTimestamp(records).orElse(first));
      }
      if (first == Long.MAX_VALUE && records.position() < split.to()) {
        return true;
      }
    } catch (IOException | RuntimeException e) {
      Exception failure = reader.classified(split, e);
      reader.abandon(failure);
      if (failure instanceof StoreAwayException away) {
        throw away;
      }
      first = UNKNOWN; // The task reports the bad file when its turn has come.
    }
    reader.closeFile();
    unseen.remove(split);
    if (first != Long.MAX_VALUE) {
      Start start = new Start(first, split);
      starts.put(split, start);
      byTime.add(start);
    }
    return true;
  }

  private OptionalLong nextTimestamp(RecordReader<T> records) throws IOException {
    try {
      T record = records.next();
      return record == null ? OptionalLong.empty() : timestamps.of(record);
    } catch (BrokenRecordException reportedWhenItIsRead) {
      return OptionalLong.empty();
    }
  }

  /** Tells the runtime how far the watermark may advance. Call it at the end of each poll. */
  void limitWatermark() {
    noteProgress();
    long limit = current == null ? Long.MAX_VALUE : newestOfCurrent;
    limit = byTime.isEmpty() ? limit : Math.min(limit, byTime.first().millis());
    for (long held : incomplete.values()) {
      limit = Math.min(limit, held);
    }
    timestamps.limit(unseen.isEmpty() ? limit : UNKNOWN);
  }

  private void noteProgress() {
    long emitted = timestamps.takeNewest();
    newestOfCurrent = Math.max(newestOfCurrent, emitted);
    newest = Math.max(newest, emitted);
  }

  /** Closes the file of an unfinished look. */
  void close() throws IOException {
    reader.closeFile();
  }
}
