package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What the agents' heartbeats say of each task, lately. The leader's memory; a new leader hears it
 * again within seconds. Any thread; bounded by {@link #MAX_TASKS}.
 */
public final class ReportedProgress {
  /** 65,536 tasks with three words each, of about 150 bytes: 30 MB. Sinks add their texts. */
  static final int MAX_TASKS = 1 << 16;

  /** An agent says it every two seconds. What it does not repeat holds no more. */
  static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** So much lies at least between the words from which a pace is known, and twice that at most. */
  private static final long STRETCH_MILLIS = 10_000;

  private final LongSupplier nanoClock;
  private final Map<JobId, Map<Integer, Heard>> jobs = new HashMap<>();
  private int count;

  /** A word, and two before it. */
  private record Heard(TaskCounters first, TaskCounters middle, TaskCounters last, long atNanos) {
    Heard next(TaskCounters now, long nanos) {
      if (!now.follows(last)) {
        return new Heard(now, now, now, nanos);
      }
      return now.allMillis() - middle.allMillis() >= STRETCH_MILLIS
          ? new Heard(middle, now, now, nanos)
          : new Heard(first, middle, now, nanos);
    }
  }

  /** {@code nanoClock}: a monotonic one. */
  public ReportedProgress(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** An agent has said this of a task. */
  public synchronized void put(JobId job, int task, TaskCounters now) {
    Map<Integer, Heard> tasks = jobs.computeIfAbsent(job, any -> new HashMap<>());
    Heard before = tasks.get(task);
    long nanos = nanoClock.getAsLong();
    if (before != null) {
      tasks.put(task, before.next(now, nanos));
    } else if (count < MAX_TASKS) {
      count++;
      tasks.put(task, new Heard(now, now, now, nanos));
    }
  }

  /** How fast the job's tasks are, by their number: those that were heard of lately. */
  public synchronized SortedMap<Integer, TaskPace> of(JobId job) {
    SortedMap<Integer, TaskPace> paces = new TreeMap<>();
    long now = nanoClock.getAsLong();
    jobs.getOrDefault(job, Map.of())
        .forEach(
            (task, heard) -> {
              if (now - heard.atNanos() < FORGET_NANOS) {
                paces.put(task, TaskPace.between(heard.first(), heard.last()));
              }
            });
    return paces;
  }

  /** Forgets every job that the predicate does not name. */
  public synchronized void retain(Predicate<JobId> running) {
    jobs.keySet().removeIf(job -> !running.test(job));
    count = jobs.values().stream().mapToInt(Map::size).sum();
  }

  /** Forgets everything: leadership begins or ends. */
  public synchronized void clear() {
    jobs.clear();
    count = 0;
  }
}
