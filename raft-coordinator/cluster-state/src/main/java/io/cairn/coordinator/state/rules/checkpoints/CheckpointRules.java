package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.StopRules;
import io.cairn.coordinator.state.rules.jobs.WithoutCheckpoints;
import io.cairn.coordinator.state.rules.restores.SavepointRules;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;
import org.jspecify.annotations.Nullable;

/** The rules that say which checkpoint may begin. The protocol then gives it its id. */
public final class CheckpointRules {
  /**
   * The maximum number of unfinished checkpoints per job. It is the highest allowed value of {@link
   * Setting#MAX_CONCURRENT}, plus one MANUAL and one FINAL checkpoint. One SAVEPOINT may run in
   * addition.
   */
  static final int MAX_UNFINISHED = 4 + 2;

  private CheckpointRules() {}

  public static Verdict request(ClusterState state, CheckpointEvent.CheckpointRequest event) {
    JobState asked = state.existing(event.job());
    if (event.kind() == CheckpointKind.PERIODIC && !asked.checkpoints().reserved().isNone()) {
      return ReservationRules.begun(
          state,
          new CheckpointEvent.CheckpointBegun(
              asked.id(), asked.checkpoints().reserved(), event.goalIntervalMillis()));
    }
    JobState job = ReservationRules.withReservedBegun(state, asked);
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
    CheckpointId id = job.lastCheckpoint().next();
    RequestContext context = context(state, job, event.kind());
    boolean storesAcks =
        event.storesAcks()
            && event.kind() == CheckpointKind.PERIODIC
            && FrequentCheckpoints.mayStoreAcks(state, job);
    Command request =
        new Taking.Request(
            event.kind(),
            attempt.number(),
            job.spec().graph().taskCount(),
            event.full() ? CheckpointId.NONE : job.continuesFrom(),
            state.wallMillis(),
            SavepointRules.info(job, event, id),
            storesAcks ? context.storingAcks() : context);
    JobState next = withInterval(relocatingIfDue(job, event.kind()), event.goalIntervalMillis());
    if (event.kind().endsJob()) {
      next = next.withStatus(JobStatus.STOPPING);
    }
    StepResult step = ProtocolSteps.of(state, next, request);
    return Verdict.accepted(ProtocolSteps.take(state, next, step), step.next().lastId().value());
  }

  /** Returns what the metadata of a checkpoint that begins now says of the cluster and the job. */
  static RequestContext context(ClusterState state, JobState job, CheckpointKind kind) {
    return new RequestContext(
        new CounterFloors(state.lastJob(), state.lastIncarnation()),
        changedSettings(state, job),
        kind == CheckpointKind.SAVEPOINT && NewerSavepoints.serveRestarts(state, job));
  }

  /** Records the interval that the leader has chosen for the job's commit goal, unless it is 0. */
  static JobState withInterval(JobState job, long intervalMillis) {
    long goal = job.policy().get(Setting.COMMIT_GOAL_MILLIS);
    return intervalMillis > 0
        ? job.withTimings(job.timings().withInterval(goal, intervalMillis))
        : job;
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
    if (state.hasLevel(RuleLevel.COMMITTED_CUTS)
        && !kind.endsJob()
        && JobChange.committing(state, job) != null) {
      return "the attempt ends as soon as its sinks have committed the cut";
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

  /**
   * Marks the attempt as relocating if the requested checkpoint is a RELOCATION. Its sources then
   * stop.
   */
  private static JobState relocatingIfDue(JobState job, CheckpointKind kind) {
    AttemptState attempt = job.attempt();
    return kind == CheckpointKind.RELOCATION && attempt != null
        ? job.withAttempt(attempt.withRelocating(true))
        : job;
  }
}
