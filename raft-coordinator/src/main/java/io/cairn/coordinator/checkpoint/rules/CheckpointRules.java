package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.event.JobEvent;
import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.member.CounterFloors;
import io.cairn.coordinator.checkpoint.setting.CheckpointSchedule;
import io.cairn.coordinator.checkpoint.setting.JobSettings;
import io.cairn.coordinator.checkpoint.setting.Setting;
import io.cairn.coordinator.checkpoint.snapshot.MetadataStamp;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotPhase;
import io.cairn.coordinator.checkpoint.snapshot.SnapshotStats;
import io.cairn.coordinator.checkpoint.snapshot.TaskProgress;
import io.cairn.coordinator.checkpoint.snapshot.TaskRows;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.CheckpointTally;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.checkpoint.value.TaskPhase;
import org.jspecify.annotations.Nullable;

/** The rules for requesting a checkpoint, and for the progress reports of its tasks. */
public final class CheckpointRules {
  /**
   * The maximum number of unfinished checkpoints per job. It is the highest allowed value of {@link
   * Setting#MAX_CONCURRENT}, plus one MANUAL and one FINAL checkpoint. One SAVEPOINT may run in
   * addition.
   */
  static final int MAX_UNFINISHED = 4 + 2;

  private CheckpointRules() {}

  static Verdict request(ClusterState state, CheckpointEvent.CheckpointRequest event) {
    JobState job = state.existing(event.job());
    AttemptState attempt = job.attempt();
    String obstacle = obstacle(state, job, event.kind());
    if (attempt == null || obstacle != null) {
      return Verdict.conflict(state, obstacle == null ? "no attempt yet" : obstacle);
    }
    if (event.kind() == CheckpointKind.SAVEPOINT) {
      Verdict refusal = SavepointRules.refuse(state, job, event.name());
      if (refusal != null) {
        return refusal;
      }
    }
    CheckpointId id = job.counters().lastCheckpoint().next();
    CheckpointState requested =
        new CheckpointState(
            id,
            event.kind(),
            attempt.number(),
            event.full() || event.kind().isSavepoint() ? CheckpointId.NONE : base(job),
            state.elapsedMillis(),
            state.wallMillis(),
            job.spec().graph().taskCount(),
            new CounterFloors(state.lastJob(), state.lastIncarnation()),
            CheckpointStatus.REQUESTING,
            0,
            null,
            CheckpointTally.ZERO,
            TaskRows.empty(),
            SegmentSet.EMPTY,
            MetadataStamp.NONE,
            SavepointRules.info(job, event, id),
            "",
            changedSettings(state, job));
    JobState next =
        DrainRules.requested(job, event.kind())
            .withCounters(job.counters().withLastCheckpoint(id))
            .with(requested);
    if (event.kind().endsJob()) {
      next = next.withStatus(JobStatus.STOPPING);
    }
    return Verdict.accepted(state.with(next), id.value());
  }

  /**
   * Returns the settings with which a job that is restored from the new checkpoint goes on, or null
   * if they are those of the job's specification.
   */
  private static @Nullable JobSettings changedSettings(ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().starting();
    JobSettings settings = job.policy();
    if (upgrade != null) {
      try {
        settings = job.schedule().with(upgrade.request().settings()).policy();
      } catch (IllegalArgumentException contradictory) {
        settings = job.policy(); // the upgrade will not be able to change them either
      }
    }
    return state.hasLevel(RuleLevel.NAME_HISTORY) && !settings.equals(job.spec().policy())
        ? settings
        : null;
  }

  /**
   * Returns the base of a new checkpoint, which is the completed checkpoint whose files it may
   * reuse. The result is NONE if everything must be uploaded again. A savepoint cannot be a base,
   * because a user may delete its files at any time. A checkpoint with missing files cannot be a
   * base either.
   */
  private static CheckpointId base(JobState job) {
    CheckpointState newest = job.checkpoint(job.continuesFrom());
    return newest != null && (newest.kind().isSavepoint() || job.files().lacks(newest.segments()))
        ? CheckpointId.NONE
        : job.continuesFrom();
  }

  private static @Nullable String obstacle(ClusterState state, JobState job, CheckpointKind kind) {
    JobStatus needed = kind.endsJob() ? JobStatus.STOPPING : JobStatus.RUNNING;
    boolean stopsNow =
        kind == CheckpointKind.FINAL_SAVEPOINT
            && job.status() == JobStatus.RUNNING
            && StopRules.isDue(job, state.elapsedMillis());
    if (job.status() != needed && !stopsNow) {
      return "a " + kind + " checkpoint needs the job " + needed + ", it is " + job.status();
    }
    if (kind == CheckpointKind.MANUAL && job.spec().graph().beginsAgain()) {
      return WithoutCheckpoints.NO_CHECKPOINT;
    }
    if (kind.isCut() && JobChange.cutBy(state, job, kind) == null) {
      return "the job waits for no change that needs a " + kind + " checkpoint";
    }
    if (kind.endsJob() && job.attempt() != null && !job.attempt().finalCompleted().isNone()) {
      return "the attempt has a completed " + kind + " checkpoint";
    }
    Upgrade upgrade = job.versions().starting();
    if (kind == CheckpointKind.PERIODIC
        && upgrade != null
        && upgrade.isOnProbation(state.elapsedMillis())) {
      return "the new version is on probation";
    }
    for (JobChange change : JobChange.pending(state, job)) {
      String forbidden = change.forbids(kind);
      // A new version takes its first checkpoint even if periodic ones are off.
      if (forbidden != null || change.phase() == JobChange.Phase.SWITCHED) {
        return forbidden;
      }
    }
    int open = job.unfinishedProgress();
    if (kind == CheckpointKind.PERIODIC) {
      return periodicObstacle(job.schedule(), open);
    }
    for (CheckpointState other : job.unfinished()) {
      if (kind == other.kind()) {
        return "checkpoint " + other.id() + " is in progress";
      }
    }
    return kind.isProgress() && open >= MAX_UNFINISHED ? inProgress(open) : null;
  }

  private static @Nullable String periodicObstacle(CheckpointSchedule schedule, int open) {
    if (schedule.mode() != CheckpointSchedule.Mode.ON) {
      return "periodic checkpoints are " + schedule.mode();
    }
    return open >= schedule.policy().concurrency() ? inProgress(open) : null;
  }

  private static String inProgress(int open) {
    return open + (open == 1 ? " checkpoint is" : " checkpoints are") + " in progress";
  }

  /** Applies a task's report of the phase STARTED, LOCAL or DECLINED. */
  static Verdict report(ClusterState state, JobEvent.TaskStatusUpdate event) {
    JobState job = state.job(event.job());
    CheckpointState open = job == null ? null : job.checkpoint(event.checkpoint());
    if (job == null || open == null) {
      return Verdict.ignored(state, "no such checkpoint");
    }
    String foreign = foreign(open, taking(job, open, event.attempt(), event.task()), event.task());
    if (foreign != null) {
      return Verdict.ignored(state, foreign);
    }
    if (event.phase() == TaskPhase.DECLINED) {
      String detail = job.spec().graph().taskName(event.task()) + ": " + event.reason();
      AbortCause cause = AbortCause.of(AbortReason.DECLINED, detail, event.task());
      return Verdict.accepted(AbortRules.abort(state, job.id(), open, cause, event.storeOutage()));
    }
    TaskProgress known = open.tasks().get(event.task());
    boolean local = event.phase() == TaskPhase.LOCAL;
    if (known != null && (!local || known.phase() != SnapshotPhase.STARTED)) {
      return Verdict.ignored(state, "reported already");
    }
    CheckpointTally tally = known == null ? open.tally().plusReported() : open.tally();
    TaskProgress row =
        new TaskProgress(
            event.task(),
            local ? SnapshotPhase.LOCAL : SnapshotPhase.STARTED,
            local,
            null,
            SnapshotStats.NONE,
            state.wallMillis());
    CheckpointState next =
        open.withProgress(
            CheckpointStatus.EXECUTING, local ? tally.plusLocal() : tally, row, open.segments());
    return Verdict.accepted(state.with(job.with(next)));
  }

  /**
   * Returns the attempt that a task's report is counted for. The report carries {@code began}, the
   * attempt in which the task started. If the task's failover region kept running while other
   * regions restarted, {@code began} is older than the checkpoint's attempt. Such a report is still
   * counted for the checkpoint's attempt, provided that the task's region has not restarted since
   * {@code began}.
   */
  static Attempt taking(JobState job, CheckpointState checkpoint, Attempt began, int task) {
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    if (attempt == null
        || attempt.regions().isWhole()
        || !attempt.number().equals(checkpoint.attempt())
        || !graph.hasTask(task)) {
      return began;
    }
    int region = new FailoverRegions(graph).of(task);
    return attempt.regions().attempt(region).equals(began) ? checkpoint.attempt() : Attempt.NONE;
  }

  /** Returns why a task's report about a checkpoint is ignored, or null if it counts. */
  public static @Nullable String foreign(CheckpointState checkpoint, Attempt attempt, int task) {
    if (!checkpoint.attempt().equals(attempt)) {
      return "checkpoint " + checkpoint.id() + " belongs to attempt " + checkpoint.attempt();
    }
    if (task < 0 || task >= checkpoint.taskCount()) {
      return "no task " + task;
    }
    return checkpoint.status().wantsAcks()
        ? null
        : "checkpoint " + checkpoint.id() + " is " + checkpoint.status();
  }
}
