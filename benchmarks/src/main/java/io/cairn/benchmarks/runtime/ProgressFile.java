package io.cairn.benchmarks.runtime;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A memory-mapped file through which a task reports its progress to the benchmark's process. The
 * task writes the file, and the benchmark may read it at any time. Times come from {@link
 * System#nanoTime}, which on Linux is the same clock in all processes.
 *
 * <p>The file holds these numbers, each of 8 bytes:
 *
 * <ol>
 *   <li>the records processed since the last call of {@link #begin};
 *   <li>the number of calls of {@code begin};
 *   <li>the time of the first record since that call;
 *   <li>the number of pauses between records;
 *   <li>the start and the end of each of the last {@value #PAUSES} pauses.
 * </ol>
 */
final class ProgressFile {
  private static final int RECORDS = 0;
  private static final int BEGUN = 8;
  private static final int FIRST = 16;
  private static final int PAUSE_COUNT = 24;
  private static final int PAUSE_LIST = 32;
  private static final int PAUSES = 4_096;
  private static final int PAUSE_BYTES = 16;

  /** A gap between two records counts as a pause only if it is longer than this. */
  private static final long LEAST_PAUSE_NANOS = 3_000_000;

  private final MappedByteBuffer memory;
  private long records;
  private long newest;

  private ProgressFile(MappedByteBuffer memory) {
    this.memory = memory;
  }

  static ProgressFile open(Path directory, int instance) throws IOException {
    Files.createDirectories(directory);
    try (FileChannel file =
        FileChannel.open(
            directory.resolve("progress-" + instance),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      long size = PAUSE_LIST + (long) PAUSES * PAUSE_BYTES;
      return new ProgressFile(file.map(FileChannel.MapMode.READ_WRITE, 0, size));
    }
  }

  /** Notes that the task has started or restarted. */
  void begin() {
    memory.putLong(FIRST, 0);
    memory.putLong(RECORDS, 0);
    memory.putLong(BEGUN, memory.getLong(BEGUN) + 1);
    newest = 0;
    records = 0;
  }

  void processed(long now) {
    records++;
    memory.putLong(RECORDS, records);
    if (newest == 0) {
      memory.putLong(FIRST, now);
    } else if (now - newest > LEAST_PAUSE_NANOS) {
      long count = memory.getLong(PAUSE_COUNT);
      int at = PAUSE_LIST + (int) (count % PAUSES) * PAUSE_BYTES;
      memory.putLong(at, newest);
      memory.putLong(at + Long.BYTES, now);
      memory.putLong(PAUSE_COUNT, count + 1);
    }
    newest = now;
  }

  long records() {
    return memory.getLong(RECORDS);
  }

  /** Returns how often the task has started, including restarts. */
  long begun() {
    return memory.getLong(BEGUN);
  }

  /**
   * Returns when the task processed its first record after its latest start, or 0 if it has not
   * processed one yet.
   */
  long firstRecordNanos() {
    return memory.getLong(FIRST);
  }

  /**
   * Returns the length of the longest pause that overlaps the given period. A pause that has not
   * ended yet is ignored.
   */
  long longestPauseNanos(long from, long until) {
    long count = memory.getLong(PAUSE_COUNT);
    long longest = 0;
    for (long i = Math.max(0, count - PAUSES); i < count; i++) {
      int at = PAUSE_LIST + (int) (i % PAUSES) * PAUSE_BYTES;
      long begin = memory.getLong(at);
      long end = memory.getLong(at + Long.BYTES);
      if (end - from > 0 && until - begin > 0) {
        longest = Math.max(longest, end - begin);
      }
    }
    return longest;
  }
}
