package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.flink.adapter.control.Announcement;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.metrics.JobReporters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.metrics.Metric;
import org.apache.flink.runtime.metrics.MetricNames;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.groups.TaskMetricGroup;

/**
 * Passes a subtask's metrics on to the job's reporters. Flink's own loop and network do not run, so
 * Cairn's measurements take the place of theirs. This class is thread-safe.
 */
final class SubtaskReporting {
  /** The metrics of a task that nothing updates. Their zeros would be wrong. */
  private static final Set<String> UNMEASURED =
      Set.of(
          "numBuffersOut", "numBuffersOutPerSecond", "mailboxMailsPerSecond", "mailboxLatencyMs");

  /** Flink averages its shares of time over a minute, which takes this many samples. */
  private static final int SAMPLES = 1 + (int) (60_000 / MetricExport.INTERVAL_MILLIS);

  private record Times(long atNanos, long idleNanos, long blockedNanos) {
    long busyNanos() {
      return atNanos - idleNanos - blockedNanos;
    }
  }

  private final JobReporters reporters;
  private final BareContext context;
  private final BareMeasurements measured;
  private final Times start;
  private final Deque<Times> recent = new ArrayDeque<>();
  private final Map<String, Gauge<Long>> replacements =
      Map.of(
          "idleTimeMsPerSecond",
          () -> perSecond(Times::idleNanos),
          "busyTimeMsPerSecond",
          () -> perSecond(Times::busyNanos),
          "backPressuredTimeMsPerSecond",
          () -> perSecond(Times::blockedNanos),
          "softBackPressuredTimeMsPerSecond",
          () -> perSecond(Times::blockedNanos),
          "accumulateIdleTimeMs",
          () -> total(Times::idleNanos),
          "accumulateBusyTimeMs",
          () -> total(Times::busyNanos),
          "accumulateBackPressuredTimeMs",
          () -> total(Times::blockedNanos));
  private volatile long alignmentNanos;
  private volatile long startDelayNanos;

  SubtaskReporting(JobReporters reporters, BareContext context) {
    this.reporters = reporters;
    this.context = context;
    measured = context.measurements();
    start = now();
    recent.add(start);
  }

  JobReporters reporters() {
    return reporters;
  }

  void add(Metric metric, String name, AbstractMetricGroup<?> group) {
    if (!(group instanceof TaskMetricGroup)) {
      reporters.add(metric, name, group);
    } else if (!UNMEASURED.contains(name)) {
      Metric replacement = replacements.get(name);
      reporters.add(replacement == null ? metric : replacement, name, group);
    }
  }

  /** Adds the gauges that Flink's task and its handler of barriers would register. */
  void addGauges(TaskMetricGroup task, boolean hasInputs) {
    task.gauge("isBackPressured", context::isBlocked);
    task.gauge(MetricNames.CHECKPOINT_START_DELAY_TIME, () -> startDelayNanos);
    if (hasInputs) {
      task.gauge(MetricNames.CHECKPOINT_ALIGNMENT_TIME, () -> alignmentNanos);
    }
  }

  /** Notes that the subtask begins a snapshot. Only the task's thread may call this method. */
  void snapshotBegins(Announcement checkpoint, ControlClient control) {
    BareMeasurements.Aligned aligned = measured.alignment();
    long ageMillis = System.currentTimeMillis() - checkpoint.timestampMillis();
    alignmentNanos = aligned.nanos();
    startDelayNanos = Math.max(0, TimeUnit.MILLISECONDS.toNanos(ageMillis) - aligned.nanos());
    if (aligned.bytes() > 0) {
      control.aligned(aligned.checkpointId(), aligned.bytes());
    }
  }

  synchronized void sample() {
    recent.add(now());
    if (recent.size() > SAMPLES) {
      recent.remove();
    }
  }

  private Times now() {
    return new Times(System.nanoTime(), measured.idleNanos(), measured.blockedNanos());
  }

  private synchronized long perSecond(ToLongFunction<Times> time) {
    long nanos = time.applyAsLong(recent.getLast()) - time.applyAsLong(recent.getFirst());
    long span = Math.max(1, recent.getLast().atNanos() - recent.getFirst().atNanos());
    return Math.max(0, Math.min(1_000, Math.round(1_000.0 * nanos / span)));
  }

  private long total(ToLongFunction<Times> time) {
    return Math.max(
        0, TimeUnit.NANOSECONDS.toMillis(time.applyAsLong(now()) - time.applyAsLong(start)));
  }
}
