package io.cairn.coordinator.metrics;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * One metric of a job. If Flink has the same metric, Flink's name and unit are used. As in Flink,
 * -1 means "none yet".
 */
record JobMetric(String shown, String what, ToDoubleBiFunction<ClusterState, JobState> value) {
  /** All metrics of a job. */
  static final List<JobMetric> ALL =
      List.of(
          of(
              "numberOfCompletedCheckpoints",
              "Checkpoints COMPLETED",
              job -> job.counters().completed()),
          of("numberOfFailedCheckpoints", "Checkpoints ABORTED", job -> job.counters().aborted()),
          of(
              "numberOfInProgressCheckpoints",
              "Checkpoints in progress",
              job -> job.unfinished().size()),
          of(
              "totalNumberOfCheckpoints",
              "Checkpoints requested",
              job -> job.lastCheckpoint().value()),
          of(
              "lastCompletedCheckpointId",
              "Id of the newest completed checkpoint",
              ofLast(c -> c.id().value())),
          of(
              "lastCheckpointDuration",
              "Duration of the newest completed checkpoint from request to end, in milliseconds",
              ofLast(CheckpointState::durationMillis)),
          of(
              "lastCheckpointSize",
              "Bytes uploaded by the newest completed checkpoint",
              ofLast(checkpoint -> checkpoint.tally().stats().uploadedBytes())),
          of(
              "lastCheckpointFullSize",
              "Total size of the state in the newest completed checkpoint, in bytes",
              ofLast(checkpoint -> checkpoint.tally().stateBytes())),
          of(
              "lastCheckpointAlignment",
              "Longest alignment of a task in the newest completed checkpoint, in milliseconds",
              ofLast(checkpoint -> checkpoint.tally().stats().alignMillis())),
          of(
              "lastCheckpointSync",
              "Longest local snapshot of a task in the newest completed checkpoint, in "
                  + "milliseconds",
              ofLast(checkpoint -> checkpoint.tally().stats().localMillis())),
          of(
              "lastCheckpointAsync",
              "Longest upload of a task in the newest completed checkpoint, in milliseconds",
              ofLast(checkpoint -> checkpoint.tally().stats().uploadMillis())),
          of(
              "lastCheckpointTimestamp",
              "When the newest completed checkpoint was requested, in milliseconds since 1970",
              ofLast(CheckpointState::requestedWallMillis)),
          of(
              "lastCheckpointRestoreTimestamp",
              "When an attempt last began from a checkpoint, in milliseconds since 1970",
              job ->
                  job.counters().restores().count() == 0
                      ? -1
                      : job.counters().restores().lastWallMillis()),
          of(
              "numberOfRestoredCheckpoints",
              "Attempts that began from a checkpoint",
              job -> job.counters().restores().count()),
          ofTime(
              "lastBackupTimestamp",
              "When the newest good backup was made, in milliseconds since 1970",
              job -> unlessAhead(job.counters().backups().goodWallMillis())),
          ofTime(
              "lastFailedBackupTimestamp",
              "When a backup last failed, in milliseconds since 1970",
              job -> unlessAhead(job.counters().backups().failedWallMillis())),
          ofPace(
              "checkpointInterval",
              "Time between periodic checkpoints, in milliseconds",
              Pace::everyMillis),
          ofPace(
              "replayAfterFailure",
              "Maximum span of input that is processed again after a failure, in milliseconds",
              Pace::replayMillis),
          ofPace(
              "checkpointCostPercent",
              "Percentage of the job's time that checkpoints cost",
              Pace::costPercent),
          of("upgradesDone", "Upgrades that were done", job -> job.versions().done()),
          of(
              "upgradesRolledBack",
              "Upgrades that were rolled back",
              job -> job.versions().rolledBack()),
          of("numRestarts", "Attempts that failed", job -> job.counters().restarts()),
          of(
              "numberOfRetainedCheckpoints",
              "Checkpoints retained for a restore",
              job -> job.retained().size()),
          of("attempt", "Number of the newest attempt", job -> job.attemptNumber().value()),
          of("tasks", "Tasks of the job", job -> job.spec().graph().taskCount()),
          new JobMetric(
              "slotsWanted",
              "Slots that the job would take if the cluster had them",
              Slots::wanted),
          of("runningTasks", "Tasks that have reported RUNNING", Slots::running),
          new JobMetric(
              "oldestInProgressCheckpointAge",
              "Age of the oldest checkpoint in progress in milliseconds, or -1 if there is none",
              JobMetric::oldestAge),
          of(
              "pendingAcks",
              "Acks that checkpoints in progress are waiting for",
              JobMetric::pendingAcks));

  private static JobMetric of(String shown, String what, Function<JobState, Number> value) {
    return new JobMetric(shown, what, (state, job) -> value.apply(job).doubleValue());
  }

  /** Creates a metric for a time that is 0 in the state until the event has happened. */
  private static JobMetric ofTime(String shown, String what, ToLongFunction<JobState> millis) {
    return of(shown, what, job -> millis.applyAsLong(job) == 0 ? -1 : millis.applyAsLong(job));
  }

  /**
   * Creates a metric that is derived from the job's checkpoint schedule. The metric's value is -1
   * if the job takes no periodic checkpoints, or if no checkpoint has completed yet.
   */
  private static JobMetric ofPace(String shown, String what, ToDoubleFunction<Pace> value) {
    return new JobMetric(
        shown,
        what,
        (state, job) -> {
          Pace pace = Pace.of(job, state.elapsedMillis());
          boolean known = pace.measured() && job.schedule().mode() == CheckpointSchedule.Mode.ON;
          return known ? value.applyAsDouble(pace) : -1;
        });
  }

  /** Returns the metric's full name. */
  String meter() {
    return "cairn.job." + shown;
  }

  double in(ClusterState state, JobState job) {
    return value.applyAsDouble(state, job);
  }

  private static Function<JobState, Number> ofLast(Function<CheckpointState, Number> metric) {
    return job -> {
      CheckpointState last = job.checkpoint(job.newestWithState());
      return last == null ? -1 : metric.apply(last);
    };
  }

  private static double oldestAge(ClusterState state, JobState job) {
    List<CheckpointState> open = job.unfinished();
    return open.isEmpty() ? -1 : state.elapsedMillis() - open.get(0).requestedElapsedMillis();
  }

  private static Number pendingAcks(JobState job) {
    int pending = 0;
    for (CheckpointState open : job.unfinished()) {
      pending += open.taskCount() - open.acks();
    }
    return pending;
  }

  /**
   * A date that is more than an hour ahead comes from a wrong clock, and would silence the alerts.
   * It is reported as the oldest possible date.
   */
  private static long unlessAhead(long wallMillis) {
    return wallMillis - System.currentTimeMillis() > 3_600_000 ? 1 : wallMillis;
  }
}
