package io.cairn.coordinator.state.rules.oldlog;

import io.cairn.api.RestoredLogGap;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.UpgradeRules;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.value.JobId;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a log that was restored from an old copy. The jobs are held, {@linkplain
 * AdoptionRules adopt} their newest stored checkpoints, and wait for a user, because the store does
 * not say which of them were cancelled. See docs/decisions/restored-logs.md.
 *
 * <p>The lost entries may have allocated ids that left no trace in the store. Each counter
 * therefore skips a gap above the highest id that is known.
 */
public final class OldLogRules {

  /** What a user does about the held jobs. */
  public static final String REMEDY =
      "cancel the jobs that must not run, then 'cairn cluster continue'";

  /** A job that fails every ten seconds uses so many attempts in eleven days. */
  public static final long ATTEMPT_GAP = 100_000;

  /** As many jobs as a cluster can hold may have been submitted since the last checkpoint. */
  private static final long JOB_GAP = 1_000;

  /** Each of 1,000 agents may have started 100 times since the last checkpoint. */
  private static final long INCARNATION_GAP = 100_000;

  private static final String REASON = "the coordinators' log is an old copy";
  private static final AbortCause CAUSE = AbortCause.of(AbortReason.NEWER_ATTEMPT, REASON);

  private OldLogRules() {}

  /** Returns the refusal of an event that would change a held job, or else null. */
  public static @Nullable Verdict refusal(ClusterState state, Event event) {
    if (state.oldLog() == null
        || (event instanceof JobEvent.StopJob stop && stop.mode() == StopMode.CANCEL)) {
      return null;
    }
    boolean changesJob =
        event instanceof OfJob
            || event instanceof JobEvent.SubmitJob
            || event instanceof JobEvent.RestoreJob
            || event instanceof CheckpointEvent.CheckpointsDeleted;
    return changesJob ? Verdict.conflict(state, REASON + "; " + REMEDY) : null;
  }

  public static Verdict found(ClusterState state, OldLogEvent.OldLogFound event) {
    if (state.oldLog() != null) {
      return Verdict.ignored(state, "the jobs are held already");
    }
    ClusterState next = state;
    for (JobState job : state.jobs().values()) {
      if (!job.status().isEnded()) {
        next = hold(next, job.id());
      }
    }
    return Verdict.accepted(next.withOldLog(new OldLog(event.evidence(), false, "")));
  }

  /** A COMMITTING checkpoint stays for now, because the lost entries may have completed it. */
  private static ClusterState hold(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    Upgrade upgrade = job.versions().inProgress();
    ClusterState next =
        upgrade == null ? state : UpgradeRules.rollBack(state, job, upgrade, REASON);
    next = ProtocolSteps.abortAll(next, next.existing(id), Decision.Which.AWAITING_ACKS, CAUSE);
    return next.with(held(next, next.existing(id), job.attemptNumber()));
  }

  /**
   * Returns the job as HELD after an attempt that ran nowhere. The high number of that attempt
   * stops the tasks that the lost entries have started, and lets sinks discard what those have
   * prepared.
   *
   * @param known the highest attempt that is known to have run
   */
  static JobState held(ClusterState state, JobState job, Attempt known) {
    Attempt number =
        new Attempt(Math.max(job.attemptNumber().value(), known.value() + ATTEMPT_GAP));
    List<Placement> nowhere =
        Collections.nCopies(job.spec().graph().taskCount(), Placement.NOWHERE);
    JobState held =
        job.withStatus(JobStatus.HELD)
            .withAttempt(
                AttemptState.deploying(number, job.newestCompleted(), nowhere)
                    .withStatus(AttemptStatus.FAILED))
            .withCounters(job.counters().withLastAttempt(number));
    return job.budget().killsAgents() ? held : held.withReasonAt(REASON, state.wallMillis());
  }

  /** Returns whether a HELD job is held only because of an old log. */
  public static boolean holds(JobState job) {
    AttemptState attempt = job.attempt();
    return attempt != null
        && attempt.placement().get(0).equals(Placement.NOWHERE)
        && !job.budget().killsAgents();
  }

  /** Skips the gaps. That must come last, because the ids in a gap no longer count as unknown. */
  public static Verdict adoptionEnded(ClusterState state, OldLogEvent.AdoptionEnded event) {
    OldLog old = state.oldLog();
    if (old == null || old.caughtUp()) {
      return notAdopting(state);
    }
    if (!event.obstacle().isEmpty()) {
      return Verdict.accepted(
          state.withOldLog(new OldLog(old.evidence(), false, event.obstacle())));
    }
    ClusterState next = state;
    for (JobId id : state.jobs().entries().keySet()) {
      next = ProtocolSteps.abortAll(next, next.existing(id), Decision.Which.ALL, CAUSE);
      JobState job = next.existing(id);
      CheckpointId last =
          new CheckpointId(job.lastCheckpoint().value() + RestoredLogGap.CHECKPOINT_IDS);
      next = next.with(ProtocolSteps.skipIds(job, last));
      for (CheckpointState stored : job.completed()) {
        next = next.withFloors(RequestContext.of(stored).floors());
      }
    }
    next = AdoptionRules.withoutDeleted(next, event.deleted());
    CounterFloors floors =
        new CounterFloors(next.lastJob() + JOB_GAP, next.lastIncarnation() + INCARNATION_GAP);
    return Verdict.accepted(
        next.withFloors(floors).withOldLog(new OldLog(old.evidence(), true, "")));
  }

  public static Verdict continued(ClusterState state, OldLogEvent.JobsContinued event) {
    OldLog old = state.oldLog();
    if (old == null) {
      return Verdict.conflict(state, "no job waits because of an old log");
    }
    if (!old.caughtUp()) {
      return Verdict.conflict(
          state,
          "the leader has not read all checkpoints in the blob store yet; "
              + (old.obstacle().isEmpty() ? "try again in a moment" : old.obstacle()));
    }
    ClusterState next = state.withOldLog(null);
    String reason = "continued by " + event.who() + " after the log was restored";
    for (JobState job : state.jobs().values()) {
      if (job.status() == JobStatus.HELD && holds(job)) {
        next = AttemptEnd.withReason(next, next.existing(job.id()), reason, CAUSE);
        next = ChangeRules.attemptEnded(next, job.id());
      }
    }
    return Verdict.accepted(next);
  }

  static Verdict notAdopting(ClusterState state) {
    return Verdict.ignored(state, "no checkpoints are being adopted");
  }
}
