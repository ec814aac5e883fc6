package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.WaitHistogram;
import io.cairn.protocol.v1.SinkWaits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Adds up the waits for a commit that agents report, for each sink of each job. They exist only in
 * the leader's memory, where a sink takes about 5 KB. This class is thread-safe.
 */
public final class CommitWaits {
  private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int SLICES = 6;

  private final LongSupplier nanoClock;
  private final Map<JobId, Map<String, Sink>> jobs = new HashMap<>();

  /** The waits that were reported within ten seconds, and the parts that their checkpoints took. */
  private record Slice(long beganNanos, WaitHistogram waits, WaitHistogram latencies) {}

  private record Oldest(long millis, long reportedNanos) {}

  private static final class Sink {
    final WaitHistogram total = new WaitHistogram();
    final Deque<Slice> slices = new ArrayDeque<>();
    final Map<Integer, Oldest> oldest = new HashMap<>();

    /** The job's commit goal while the slices were filled. */
    long goalMillis;

    /** The interval that was chosen from the present slices, or 0 if that has yet to be done. */
    long intervalMillis;
  }

  /** Creates an empty instance. The clock must be monotonic. */
  public CommitWaits(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Adds the report of one of the job's tasks.
   *
   * @throws IllegalArgumentException if a histogram is malformed
   */
  public synchronized void put(JobState job, int task, SinkWaits report) {
    JobGraph graph = job.spec().graph();
    if (!graph.hasTask(task) || graph.beginsAgain()) {
      return; // No output of a job without checkpoints waits for one.
    }
    WaitHistogram waits = WaitHistogram.of(report.getSinceRead());
    WaitHistogram latencies = WaitHistogram.of(report.getSinceCheckpoint());
    Map<String, Sink> sinks = jobs.computeIfAbsent(job.id(), any -> new TreeMap<>());
    sinks.keySet().removeIf(operator -> graph.operator(operator) == null);
    Sink sink = sinks.computeIfAbsent(graph.operatorOf(task).id(), any -> new Sink());
    long now = nanoClock.getAsLong();
    sink.oldest.put(graph.instanceOf(task), new Oldest(report.getOldestMillis(), now));
    long goal = job.policy().get(Setting.COMMIT_GOAL_MILLIS);
    if (goal != sink.goalMillis) {
      sink.slices.clear();
      sink.goalMillis = goal;
    }
    if (waits.records() == 0 || latencies.records() == 0) {
      return;
    }
    if (sink.slices.isEmpty() || now - sink.slices.getLast().beganNanos() >= SLICE_NANOS) {
      sink.slices.add(new Slice(now, new WaitHistogram(), new WaitHistogram()));
    }
    if (sink.slices.size() > SLICES) {
      sink.slices.removeFirst();
    }
    sink.total.add(waits);
    sink.slices.getLast().waits().add(waits);
    sink.slices.getLast().latencies().add(latencies);
    sink.intervalMillis = 0;
  }

  /** Returns copies of what is known of the job's sinks, ordered by their ids. */
  public synchronized List<SinkWait> of(JobId job) {
    long now = nanoClock.getAsLong();
    List<SinkWait> all = new ArrayList<>();
    jobs.getOrDefault(job, Map.of())
        .forEach(
            (operator, sink) -> {
              sink.oldest
                  .values()
                  .removeIf(one -> now - one.reportedNanos() >= ReportedProgress.FORGET_NANOS);
              all.add(
                  new SinkWait(
                      operator,
                      sink.oldest.values().stream().mapToLong(Oldest::millis).max().orElse(0),
                      copy(sink.total),
                      sink.slices.stream().map(slice -> copy(slice.waits())).toList(),
                      sink.goalMillis,
                      sink.slices.isEmpty()
                          ? 0
                          : (now - sink.slices.getLast().beganNanos()) / 1_000_000));
            });
    return all;
  }

  private static WaitHistogram copy(WaitHistogram original) {
    WaitHistogram copy = new WaitHistogram();
    copy.add(original);
    return copy;
  }

  /** Returns the interval at which all sinks meet the goal, or 0 before any has committed. */
  public synchronized long intervalMillis(JobId job, long goalMillis) {
    long shortest = 0;
    for (Sink sink : jobs.getOrDefault(job, Map.of()).values()) {
      if (sink.slices.isEmpty() || sink.goalMillis != goalMillis) {
        continue;
      }
      if (sink.intervalMillis == 0) {
        WaitHistogram latencies = new WaitHistogram();
        sink.slices.forEach(slice -> latencies.add(slice.latencies()));
        sink.intervalMillis = CommitInterval.choose(latencies, goalMillis);
      }
      shortest = shortest == 0 ? sink.intervalMillis : Math.min(shortest, sink.intervalMillis);
    }
    return shortest;
  }

  /** Removes every job that the predicate rejects. */
  public synchronized void retain(Predicate<JobId> running) {
    jobs.keySet().removeIf(running.negate());
  }
}
