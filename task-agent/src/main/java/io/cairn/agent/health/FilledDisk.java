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
 * threads. A disk that something else has filled blames no job. Only one thread may use this class.
 */
final class FilledDisk implements ResourceWatch.Resource {
  /**
   * The threads are examined only while less than this, and less than half of the disk, is free.
   */
  private static final long WATCHED_BYTES = 16L << 30;

  /** The loss of space is compared with the jobs' writes over so many looks. */
  private static final int LOOKS = 60;

  private static final Pattern JOB = Pattern.compile("^job-(\\d{1,18})/");
  private static final Pattern WRITTEN = Pattern.compile("(?m)^write_bytes: (\\d{1,18})$");

  private record Look(long freeBytes, Map<Long, Long> writtenByJob) {}

  private final LongSupplier free;
  private final long totalBytes;
  private final Path threads;
  private final ArrayDeque<Look> looks = new ArrayDeque<>();
  private Map<String, Long> writtenByThread = Map.of();

  /** Creates an instance. {@code threads} is the directory {@code /proc/self/task}. */
  FilledDisk(LongSupplier free, long totalBytes, Path threads) {
    this.free = free;
    this.totalBytes = totalBytes;
    this.threads = threads;
  }

  @Override
  public String shortage(boolean wasShort) {
    long left = free.getAsLong();
    if (left >= Math.min(WATCHED_BYTES, totalBytes / 2)) {
      looks.clear();
      return "";
    }
    Map<Long, Long> written = writtenSinceLastLook();
    looks.add(new Look(left, looks.isEmpty() ? Map.of() : written));
    if (looks.size() > LOOKS) {
      looks.remove();
    }
    long nearlyFull = DiskSpace.leastBytes(totalBytes);
    return left < (wasShort ? nearlyFull : nearlyFull / 2)
        ? "a job's own files have filled its disk"
        : "";
  }

  private Map<Long, Long> writtenSinceLastLook() {
    Map<String, Long> now = new HashMap<>();
    Map<Long, Long> byJob = new HashMap<>();
    for (String id : Objects.requireNonNullElse(threads.toFile().list(), new String[0])) {
      Matcher job = JOB.matcher(ProcessLimits.text(threads.resolve(id).resolve("comm")));
      if (job.find()) {
        Matcher counter = WRITTEN.matcher(ProcessLimits.text(threads.resolve(id).resolve("io")));
        long bytes = counter.find() ? Long.parseLong(counter.group(1)) : 0;
        now.put(id, bytes);
        long more = Math.max(0, bytes - writtenByThread.getOrDefault(id, 0L));
        byJob.merge(Long.parseLong(job.group(1)), more, Long::sum);
      }
    }
    writtenByThread = now;
    return byJob;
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
