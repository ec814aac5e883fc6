package io.cairn.agent.health;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the job that has filled the agent's disk with files of its own. Linux counts what each
 * thread writes, and the threads of tasks are named after their jobs. State is written by other
 * threads. A disk that something else has filled blames no job. This class is thread-safe.
 */
final class FilledDisk implements ResourceWatch.Resource {
  /** The threads are examined only while less than this is free. */
  private static final long WATCHED_BYTES = 16L << 30;

  /** The loss of space is compared with the jobs' writes over so many looks. */
  private static final int LOOKS = 60;

  private static final Pattern JOB = Pattern.compile("^job-(\\d{1,18})/");

  private record Look(long freeBytes, Map<Long, Long> writtenByJob) {}

  private final LongSupplier free;
  private final long totalBytes;
  private final Path threads;
  private final Pattern counted;
  private volatile boolean watching;
  private final ArrayDeque<Look> looks = new ArrayDeque<>();
  private Map<String, Long> writtenByThread = Map.of();
  private Map<Long, Long> writtenByJob = new HashMap<>();

  /**
   * Creates an instance.
   *
   * @param threads the directory {@code /proc/self/task}
   * @param inMemory whether the disk is a tmpfs, whose writes Linux counts only among all others
   */
  FilledDisk(LongSupplier free, long totalBytes, Path threads, boolean inMemory) {
    this.counted =
        Pattern.compile("(?m)^" + (inMemory ? "wchar" : "write_bytes") + ": (\\d{1,18})$");
    this.free = free;
    this.totalBytes = totalBytes;
    this.threads = threads;
  }

  @Override
  public String shortage(boolean wasShort) {
    long left = free.getAsLong();
    watching = left < WATCHED_BYTES;
    if (!watching) {
      looks.clear();
      return "";
    }
    Map<Long, Long> written = takeWritten();
    looks.add(new Look(left, looks.isEmpty() ? Map.of() : written));
    if (looks.size() > LOOKS) {
      looks.remove();
    }
    long nearlyFull = DiskSpace.leastBytes(totalBytes);
    return left < (wasShort ? nearlyFull : nearlyFull / 2)
        ? "a job's own files have filled its disk"
        : "";
  }

  private synchronized Map<Long, Long> takeWritten() {
    count();
    Map<Long, Long> taken = writtenByJob;
    writtenByJob = new HashMap<>();
    return taken;
  }

  /**
   * Counts the threads' writes so far. A failed task calls this, because its count ends with its
   * thread.
   */
  synchronized void count() {
    if (!watching) {
      return;
    }
    Map<String, Long> now = new HashMap<>();
    for (String id : Objects.requireNonNullElse(threads.toFile().list(), new String[0])) {
      Matcher job = JOB.matcher(ProcessLimits.text(threads.resolve(id).resolve("comm")));
      if (job.find()) {
        Matcher counter = counted.matcher(ProcessLimits.text(threads.resolve(id).resolve("io")));
        long bytes = counter.find() ? Long.parseLong(counter.group(1)) : 0;
        now.put(id, bytes);
        long more = Math.max(0, bytes - writtenByThread.getOrDefault(id, 0L));
        writtenByJob.merge(Long.parseLong(job.group(1)), more, Long::sum);
      }
    }
    writtenByThread = now;
  }

  @Override
  public boolean isFreedByExit() {
    return false;
  }

  /**
   * A job is blamed if it has written at least half of what the disk has lost. One that has written
   * much more than that deletes its files again.
   */
  @Override
  public boolean mayBlame(long jobId) {
    long most = looks.stream().mapToLong(Look::freeBytes).max().orElse(0);
    long lost = looks.isEmpty() ? 0 : most - looks.getLast().freeBytes();
    long written =
        looks.stream().mapToLong(one -> one.writtenByJob().getOrDefault(jobId, 0L)).sum();
    return lost > 0 && 2 * written >= lost && written <= 2 * lost;
  }
}
