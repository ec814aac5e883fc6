package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps the task metrics from the agents' recent heartbeats. The metrics exist only in the leader's
 * memory, and a new leader receives them again within seconds.
 *
 * <p>This class is thread-safe. It tracks at most {@link #MAX_TASKS} tasks.
 */
public final class ReportedProgress {
  /**
   * The maximum number of tracked tasks, which limits memory use. Three reports of about 150 bytes
   * are kept per task, so 65,536 tasks need 30 MB. The error messages that sinks report need
   * additional memory.
   */
  static final int MAX_TASKS = 1 << 16;

  /** A report older than this is ignored. Agents report every two seconds. */
  static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(15);

  /**
   * Rates are computed from two reports that are at least this far apart, and at most twice as far.
   */
  private static final long RATE_INTERVAL_MILLIS = 10_000;

  private final LongSupplier nanoClock;
  private final Map<JobId, Map<Integer, Reports>> jobs = new HashMap<>();
  private int count;

  /**
   * The latest report of a task and two earlier ones. Rates are computed between {@code first} and
   * {@code last}. When {@code middle} is old enough, it becomes the new {@code first}.
   */
  private record Reports(TaskCounters first, TaskCounters middle, TaskCounters last, long atNanos) {
    Reports next(TaskCounters now, long nanos) {
      if (!now.follows(last)) {
        return new Reports(now, now, now, nanos);
      }
      return now.allMillis() - middle.allMillis() >= RATE_INTERVAL_MILLIS
          ? new Reports(middle, now, now, nanos)
          : new Reports(first, middle, now, nanos);
    }
  }

  /** Creates an empty instance. The clock must be monotonic. */
  public ReportedProgress(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Records the counters that an agent has reported for a task. */
  public synchronized void put(JobId job, int task, TaskCounters now) {
    Map<Integer, Reports> tasks = jobs.computeIfAbsent(job, any -> new HashMap<>());
    Reports before = tasks.get(task);
    long nanos = nanoClock.getAsLong();
    if (before != null) {
      tasks.put(task, before.next(now, nanos));
    } else if (count < MAX_TASKS) {
      count++;
      tasks.put(task, new Reports(now, now, now, nanos));
    }
  }

  /** Returns the rates of the job's tasks that have reported recently, by task number. */
  public synchronized SortedMap<Integer, TaskPace> of(JobId job) {
    SortedMap<Integer, TaskPace> paces = new TreeMap<>();
    long now = nanoClock.getAsLong();
    jobs.getOrDefault(job, Map.of())
        .forEach(
            (task, reports) -> {
              if (now - reports.atNanos() < FORGET_NANOS) {
                paces.put(task, TaskPace.between(reports.first(), reports.last()));
              }
            });
    return paces;
  }

  /** Returns the job's tasks that have recently reported a call that does not return. */
  public synchronized SortedMap<Integer, TaskCounters> stuckIn(JobId job) {
    SortedMap<Integer, TaskCounters> stuck = new TreeMap<>();
    long now = nanoClock.getAsLong();
    jobs.getOrDefault(job, Map.of())
        .forEach(
            (task, reports) -> {
              if (reports.last().still().stuckMillis() > 0
                  && now - reports.atNanos() < FORGET_NANOS) {
                stuck.put(task, reports.last());
              }
            });
    return stuck;
  }

  /** Removes every job that the predicate rejects. */
  public synchronized void retain(Predicate<JobId> running) {
    jobs.keySet().removeIf(job -> !running.test(job));
    count = jobs.values().stream().mapToInt(Map::size).sum();
  }

  /** Removes all reports. This is called when the coordinator gains or loses leadership. */
  public synchronized void clear() {
    jobs.clear();
    count = 0;
  }
}
