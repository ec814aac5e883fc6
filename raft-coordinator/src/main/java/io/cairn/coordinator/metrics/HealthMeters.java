package io.cairn.coordinator.metrics;

import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.JobHealth.Count;
import io.cairn.admin.answer.JobTrouble;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.alarm.CopyStatus;
import io.cairn.coordinator.alarm.CopyTroubles;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.progress.HealthFigures;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.SinkWait;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.progress.Watermarks;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.process.metrics.Metrics;
import io.cairn.protocol.WaitHistogram;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The metrics about the output, watermarks, dropped records and standbys of jobs. The values come
 * from the agents' heartbeats, so only the leader exports them. They are refreshed for each scrape,
 * while {@link Metrics} holds its lock.
 */
public final class HealthMeters {
  /**
   * The value that is exported when the real value is unknown. The other job metrics use the same
   * convention.
   */
  private static final long UNKNOWN = -1;

  /** The bounds of the histogram's buckets in seconds. They include the usual commit goals. */
  private static final List<Double> WAIT_BOUNDS =
      List.of(0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 60.0, 300.0);

  private final Reports reports;
  private final List<Metrics.Series> waits = new ArrayList<>();
  private final Map<Gauge, MultiGauge> gauges = new EnumMap<>(Gauge.class);
  private final Map<Gauge, List<MultiGauge.Row<?>>> rows = new EnumMap<>(Gauge.class);

  /** Provides what the leader has learned from heartbeats. Implementations are thread-safe. */
  public interface Reports {
    /** Returns the replicated state if this coordinator is the leader, or else an empty state. */
    ClusterState leaderState();

    /** Returns what a job's tasks have recently reported. */
    JobProgress of(JobState job);

    /** Returns the problems that keep a job's output from reaching its destination. */
    List<Trouble> troubles(JobState job);

    /** Returns the status of a job's standbys and of its move. */
    CopyStatus copies(ClusterState state, JobState job);

    /** Returns the warnings about a job's standbys and its move. */
    List<JobTrouble> copyTroubles(JobState job);
  }

  private enum Gauge {
    SINK_WAITING_SECONDS("Age of the oldest output that waits for its checkpoint or for the store"),
    SINK_WAITING_BYTES("Size of the output that waits for the store"),
    SINK_DELIVERED_RECORDS("Records that the store has accepted since the tasks started"),
    SINK_FAILING("1 while a failed call to the store is being retried"),
    JOB_INPUT_UNREACHABLE_SECONDS("For how long a source has been unable to read"),
    JOB_WATERMARK_STALLED_SECONDS(
        "How long a watermark has not advanced although records were arriving"),
    JOB_WATERMARK_AHEAD_SECONDS("How far a watermark is ahead of the clock"),
    JOB_LATE_RECORDS("Late records that were dropped since the tasks began"),
    JOB_LATE_RECORDS_PER_SECOND("Late records dropped per second, over about the last ten seconds"),
    JOB_FUTURE_RECORDS("Records with timestamps far ahead of the clock since the tasks began"),
    JOB_BAD_RECORDS("Records skipped or written as dead letters since the tasks began"),
    JOB_STANDBYS("Operator chains whose standby is in this state"),
    JOB_STANDBY_BEHIND_SECONDS("The longest time for which a standby has lacked a checkpoint"),
    JOB_STANDBY_MISSING_BYTES("How much the standbys must still download"),
    JOB_MOVE_MISSING_BYTES("How much must still be copied before a drain or a rescale"),
    JOB_ALARM("1 while the job has a warning of this kind, 2 while it has a critical alarm");

    private final String what;

    Gauge(String what) {
      this.what = what;
    }
  }

  private HealthMeters(Reports reports, Metrics metrics) {
    this.reports = reports;
    for (Gauge gauge : Gauge.values()) {
      String name = "cairn." + gauge.name().toLowerCase(Locale.ROOT).replace('_', '.');
      gauges.put(
          gauge, MultiGauge.builder(name).description(gauge.what).register(metrics.registry()));
    }
  }

  /** Registers the metrics. */
  public static void register(Metrics metrics, Reports reports) {
    HealthMeters meters = new HealthMeters(reports, metrics);
    metrics.source(meters::look);
    metrics.histogram(
        "sink_commit_wait_seconds",
        "Time from reading a record until its output was committed",
        WAIT_BOUNDS,
        () -> meters.waits);
  }

  private void look() {
    waits.clear();
    ClusterState state = reports.leaderState();
    for (JobState job : JobMeters.shown(state)) {
      if (!job.status().isEnded()) {
        JobProgress progress = reports.of(job);
        JobHealth health = HealthFigures.of(progress);
        Tags tags = JobMeters.tags(job);
        sinks(progress, health, tags);
        records(progress, health, tags);
        alarms(reports.troubles(job), tags);
        copies(reports.copies(state, job), tags);
        copyAlarms(reports.copyTroubles(job), tags);
      }
    }
    gauges.forEach((gauge, meter) -> meter.register(rows.getOrDefault(gauge, List.of()), true));
    rows.clear();
  }

  private void add(Gauge gauge, Tags tags, double value) {
    rows.computeIfAbsent(gauge, any -> new ArrayList<>()).add(MultiGauge.Row.of(tags, value));
  }

  private void sinks(JobProgress progress, JobHealth health, Tags ofJob) {
    for (OperatorNode node : progress.graph().operators()) {
      SinkWait wait =
          progress.waits().stream()
              .filter(of -> of.operator().equals(node.id()))
              .findAny()
              .orElse(null);
      if (node.kind() != OperatorNode.Kind.SINK && wait == null) {
        continue;
      }
      JobHealth.Sink sink =
          health.sinks().stream()
              .filter(of -> of.operator().equals(node.id()))
              .findAny()
              .orElse(null);
      Tags tags = ofJob.and("operator", node.id(), "store", sink == null ? "" : sink.store());
      Long bytes = sink == null ? null : sink.waitingBytes();
      Long delivered = sink == null ? null : sink.deliveredRecords();
      long oldest =
          Math.max(
              sink == null ? UNKNOWN : sink.waitingMillis(),
              wait == null ? UNKNOWN : wait.oldestMillis());
      add(Gauge.SINK_WAITING_SECONDS, tags, oldest < 0 ? UNKNOWN : oldest / 1e3);
      if (wait != null) {
        WaitHistogram total = wait.total();
        waits.add(
            new Metrics.Series(
                ofJob.and("operator", node.id()),
                seconds -> total.recordsUpTo(seconds * 1e3),
                total.sumMillis() / 1e3));
      }
      add(Gauge.SINK_WAITING_BYTES, tags, Objects.requireNonNullElse(bytes, UNKNOWN).doubleValue());
      add(
          Gauge.SINK_DELIVERED_RECORDS,
          tags,
          Objects.requireNonNullElse(delivered, UNKNOWN).doubleValue());
      add(Gauge.SINK_FAILING, tags, sink == null || sink.lastError().isEmpty() ? 0 : 1);
    }
  }

  private void records(JobProgress progress, JobHealth health, Tags tags) {
    long unreachable =
        health.unreachableInputs().stream()
            .mapToLong(JobHealth.UnreachableInput::forMillis)
            .max()
            .orElse(0);
    long stalled = Watermarks.stall(progress).map(Watermarks.Stall::millis).orElse(0L);
    long ahead = Watermarks.aheadMillis(progress, System.currentTimeMillis());
    add(Gauge.JOB_INPUT_UNREACHABLE_SECONDS, tags, unreachable / 1e3);
    add(Gauge.JOB_WATERMARK_STALLED_SECONDS, tags, stalled / 1e3);
    add(Gauge.JOB_WATERMARK_AHEAD_SECONDS, tags, ahead / 1e3);
    add(Gauge.JOB_LATE_RECORDS, tags, total(health.lateRecords()));
    add(
        Gauge.JOB_LATE_RECORDS_PER_SECOND,
        tags,
        health.lateRecords().stream().mapToDouble(Count::perSecond).sum());
    add(Gauge.JOB_FUTURE_RECORDS, tags, total(health.futureRecords()));
    add(Gauge.JOB_BAD_RECORDS, tags, total(health.badRecords()));
  }

  private static double total(List<Count> counts) {
    return (double) counts.stream().mapToLong(Count::total).sum();
  }

  /** Exports nothing about standbys that are unknown, because 0 would say that all is well. */
  private void copies(CopyStatus status, Tags tags) {
    if (!status.standbys().isEmpty()) {
      for (Standby.State state : Standby.State.values()) {
        add(Gauge.JOB_STANDBYS, tags.and("state", state.name()), status.count(state));
      }
      add(Gauge.JOB_STANDBY_BEHIND_SECONDS, tags, status.behindMillis() / 1e3);
      add(Gauge.JOB_STANDBY_MISSING_BYTES, tags, (double) status.missingBytes());
    }
    JobCopies.MoveProgress move = status.move();
    add(Gauge.JOB_MOVE_MISSING_BYTES, tags, move == null ? 0 : (double) move.missingBytes());
  }

  private void copyAlarms(List<JobTrouble> warnings, Tags tags) {
    for (AlarmKind kind : CopyTroubles.KINDS) {
      boolean raised = warnings.stream().anyMatch(warning -> warning.kind().equals(kind.word()));
      add(Gauge.JOB_ALARM, tags.and("kind", kind.word()), raised ? 1 : 0);
    }
  }

  private void alarms(List<Trouble> troubles, Tags tags) {
    for (Trouble.Kind kind : Trouble.Kind.values()) {
      int severity =
          troubles.stream()
              .filter(trouble -> trouble.kind() == kind)
              .mapToInt(trouble -> trouble.critical() ? 2 : 1)
              .max()
              .orElse(0);
      add(Gauge.JOB_ALARM, tags.and("kind", AlarmKind.valueOf(kind.name()).word()), severity);
    }
  }
}
