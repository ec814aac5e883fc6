package io.cairn.coordinator.alarm;

import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.setting.SettingsChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Raises the alarm for one job whose checkpoints are missing, aborted, late or paused. In each of
 * these cases, the job would have to process a lot of input again if it failed. This class has no
 * side effects.
 */
final class CheckpointAlarms {
  /**
   * The minimum time before a checkpoint counts as overdue, no matter how short the checkpoint
   * interval is.
   */
  static final long AT_LEAST_MILLIS = 10_000;

  /** An alarm is raised if no checkpoint completes for this many checkpoint intervals. */
  static final int INTERVALS = 3;

  /** The number of recent checkpoints from which the usual duration is computed. */
  private static final int RECENT = 20;

  /** The reasons for an abort that do not indicate a problem. */
  private static final Set<AbortReason> HARMLESS =
      Set.of(AbortReason.PERSON, AbortReason.JOB_ENDED, AbortReason.NEWER_COMPLETION);

  private final ClusterState state;
  private final JobState job;
  private final Ages ages;
  private final String name;
  private final long usualMillis;
  private final List<CheckpointState> aborted = new ArrayList<>();

  CheckpointAlarms(ClusterState state, JobState job, Ages ages) {
    this.state = state;
    this.job = job;
    this.ages = ages;
    this.name = job.spec().name();
    this.usualMillis = look();
  }

  /** Returns the most severe alarm, or an empty result if the checkpoints are healthy. */
  Optional<Alarm> worst() {
    CheckpointSchedule.Mode mode = job.schedule().mode();
    if (mode == CheckpointSchedule.Mode.ON) {
      Good last = lastGood();
      if (Math.min(last.agoMillis(), changedAgo()) > allowedMillis()) {
        return Optional.of(
            Alarm.critical(AlarmKind.NO_CHECKPOINT, name, "no checkpoint completes")
                .because(obstacle())
                .since(last.wallMillis())
                .next("cairn checkpoint list " + name));
      }
    }
    if (!aborted.isEmpty()) {
      return Optional.of(failed());
    }
    Optional<Alarm> late = late();
    return late.isPresent() || mode != CheckpointSchedule.Mode.PAUSED
        ? late
        : Optional.of(paused());
  }

  /**
   * Fills {@link #aborted}, and returns the median duration of the recently completed checkpoints.
   */
  private long look() {
    List<Long> durations = new ArrayList<>();
    int seen = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (seen++ == RECENT) {
        break;
      }
      AbortReason abort = checkpoint.abort();
      if (checkpoint.wasCompleted()) {
        durations.add(checkpoint.durationMillis());
      } else if (abort != null && !HARMLESS.contains(abort) && durations.isEmpty()) {
        aborted.add(checkpoint);
      }
    }
    Collections.sort(durations);
    return durations.isEmpty() ? 0 : durations.get(durations.size() / 2);
  }

  /**
   * Returns how long the job may go without a completed checkpoint. The limit is three checkpoint
   * intervals. If a checkpoint usually takes longer than the interval, the limit is three times
   * that usual duration.
   */
  private long allowedMillis() {
    JobSettings policy = job.policy();
    long interval =
        policy.hasGoal()
            ? Pace.of(job, state.elapsedMillis()).everyMillis()
            : policy.get(Setting.INTERVAL_MILLIS);
    long rhythm = Math.max(interval, policy.get(Setting.MIN_PAUSE_MILLIS) + usualMillis);
    rhythm = IdleJobs.wasIdle(job) ? Math.max(rhythm, IdleJobs.INTERVAL_MILLIS) : rhythm;
    return Math.max(AT_LEAST_MILLIS, INTERVALS * rhythm) + policy.get(Setting.JITTER_MILLIS);
  }

  /**
   * The last moment at which the checkpoints were healthy.
   *
   * @param wallMillis that moment by the wall clock, for display
   */
  private record Good(long agoMillis, long wallMillis) {}

  /**
   * Returns when the newest completed checkpoint ended. If no checkpoint has completed, the result
   * is the earlier of two moments: when the first checkpoint was requested, and when the job
   * entered its current status.
   */
  private Good lastGood() {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (newest != null) {
      return new Good(
          Math.max(
              ages.since(newest.requestedElapsedMillis() + newest.durationMillis()),
              ages.sameCheckpointMillis().applyAsLong(job)),
          newest.requestedWallMillis() + newest.durationMillis());
    }
    Good began = new Good(ages.ofStatus(job), job.counters().statusSinceWallMillis());
    for (CheckpointState first : job.checkpoints().values()) {
      long ago = ages.since(first.requestedElapsedMillis());
      return ago > began.agoMillis() ? new Good(ago, first.requestedWallMillis()) : began;
    }
    return began;
  }

  /**
   * Returns how long ago a user last changed the job's settings. Such a change restarts the period
   * that the job may go without a checkpoint.
   */
  private long changedAgo() {
    for (SettingsChange change : state.settings().changes().descendingValues()) {
      if (change.job().equals(job.id())) {
        return ages.of(change);
      }
    }
    return Long.MAX_VALUE;
  }

  private String obstacle() {
    if (!aborted.isEmpty()) {
      String last = cause(aborted.get(0));
      return aborted.size() == 1 ? last : aborted.size() + " were aborted, the last: " + last;
    }
    if (job.status() != JobStatus.RUNNING && job.status() != JobStatus.STOPPING) {
      return "the job is " + job.status() + (job.reason().isEmpty() ? "" : ": " + job.reason());
    }
    List<CheckpointState> open = job.unfinished();
    return open.isEmpty()
        ? "no checkpoint is in progress"
        : "#" + open.get(0).id() + " " + waits(open.get(0));
  }

  private Alarm failed() {
    CheckpointState last = aborted.get(0);
    CheckpointState first = aborted.get(aborted.size() - 1);
    String what =
        aborted.size() == 1
            ? "checkpoint " + last.id() + " was aborted"
            : aborted.size() + " checkpoints in a row were aborted";
    Severity severity = aborted.size() < INTERVALS ? Severity.WARNING : Severity.CRITICAL;
    return Alarm.of(severity, AlarmKind.CHECKPOINT_ABORTED, name, what)
        .because(cause(last))
        .since(first.requestedWallMillis() + first.durationMillis())
        .next("cairn checkpoint show " + name + " " + last.id());
  }

  private String cause(CheckpointState checkpoint) {
    AbortCause cause = checkpoint.cause();
    if (cause == null) {
      return "";
    }
    JobGraph graph = job.graphOf(checkpoint);
    String where =
        cause.hasTask() && graph.hasTask(cause.task()) ? graph.taskName(cause.task()) + ", " : "";
    String prefix = cause.detail().contains(where.replace(", ", "")) ? "" : where;
    return prefix + cause.reason() + (cause.detail().isEmpty() ? "" : ": " + cause.detail());
  }

  private Optional<Alarm> late() {
    for (CheckpointState open : job.unfinished()) {
      if (ages.since(open.requestedElapsedMillis())
          > Math.max(AT_LEAST_MILLIS, INTERVALS * usualMillis)) {
        return Optional.of(
            Alarm.warning(AlarmKind.CHECKPOINT_LATE, name, "checkpoint " + open.id() + " is late")
                .because(waits(open))
                .since(open.requestedWallMillis())
                .next("cairn checkpoint show " + name + " " + open.id()));
      }
    }
    return Optional.empty();
  }

  /**
   * Describes what an unfinished checkpoint waits for, which is usually the task that has made the
   * least progress.
   */
  private String waits(CheckpointState open) {
    if (open.status() == CheckpointStatus.COMMITTING) {
      return "waits for its metadata to be written to the blob store";
    }
    int first = -1;
    int least = SnapshotPhase.ACKED.code();
    int waiting = 0;
    for (int task = 0; task < open.taskCount(); task++) {
      TaskProgress progress = open.tasks().get(task);
      int phase = progress == null ? 0 : progress.phase().code();
      waiting += phase < SnapshotPhase.ACKED.code() ? 1 : 0;
      if (phase < least) {
        first = task;
        least = phase;
      }
    }
    if (first < 0) {
      return "waits to be completed";
    }
    String doing =
        least == 0
            ? "which has not seen the barrier"
            : least == SnapshotPhase.STARTED.code() ? "which takes its snapshot" : "which uploads";
    String more = waiting > 1 ? "; " + (waiting - 1) + " more are not done" : "";
    return "waits for "
        + job.graphOf(open).taskName(first)
        + place(open, first)
        + ", "
        + doing
        + more;
  }

  private String place(CheckpointState open, int task) {
    AttemptState attempt = job.attempt();
    boolean known =
        attempt != null
            && attempt.number().equals(open.attempt())
            && task < attempt.placement().size();
    return known && attempt != null ? " on " + attempt.placement().get(task).agent() : "";
  }

  private Alarm paused() {
    Alarm alarm =
        Alarm.warning(AlarmKind.PAUSED, name, "its periodic checkpoints are paused")
            .next("cairn checkpoint resume " + name);
    for (SettingsChange change : state.settings().changes().descendingValues()) {
      boolean pauses =
          change.job().equals(job.id())
              && change.differences().stream().anyMatch(d -> d.setting() == Setting.PAUSED);
      if (pauses) {
        return alarm.because("by " + change.who()).since(change.wallMillis());
      }
    }
    return alarm;
  }
}
