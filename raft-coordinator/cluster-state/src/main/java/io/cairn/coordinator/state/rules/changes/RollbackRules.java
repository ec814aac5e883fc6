package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.rules.NewerSavepoints;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.jobs.SubmitRules;
import io.cairn.coordinator.state.rules.jobs.WithoutCheckpoints;
import io.cairn.coordinator.state.rules.restores.Continuation;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.rules.restores.RestoreRules;
import io.cairn.coordinator.state.rules.restores.RetentionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules that return a job to a {@link PreviousVersion} together with the state of its cut. The
 * output since the cut is committed again. A rollback that keeps today's state needs no rules of
 * its own, because it is an upgrade to the old code.
 *
 * <p>From format level {@value RuleLevel#SAFE_CHANGES} on, a return to a cut is an upgrade too,
 * with a {@link CutReturn}. It takes no cut of its own, because the version that it leaves may be
 * unable to. That version goes on from its newest checkpoint if the probation fails.
 */
public final class RollbackRules {
  private RollbackRules() {}

  /** Returns the cut of a previous version, or null if it is gone. */
  public static NameHistory.@Nullable Stored cutOf(ClusterState state, PreviousVersion version) {
    JobState job = state.job(version.job());
    CheckpointState cut = job == null ? null : job.checkpoint(version.cut());
    return job != null && cut != null && cut.status() == CheckpointStatus.COMPLETED
        ? new NameHistory.Stored(job, cut)
        : null;
  }

  /** Returns whether the job may yet go back to a checkpoint that it has left uncommitted. */
  public static boolean needsLaterTransactions(JobState job) {
    Upgrade upgrade = job.versions().upgrade();
    if (upgrade == null
        || upgrade.toCut() == null
        || upgrade.status() == UpgradeStatus.ROLLED_BACK) {
      return false;
    }
    CheckpointState left = job.checkpoint(upgrade.cut());
    return upgrade.toCut().uncommitted()
        && left != null
        && left.status() == CheckpointStatus.COMPLETED;
  }

  /** Returns whether the job is returning to a cut from which a later version has gone on. */
  public static boolean returnsToContinuedCut(ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().inProgress();
    PreviousVersion target =
        upgrade == null || upgrade.toCut() == null
            ? null
            : job.versions().history().version(upgrade.request().step().returnsTo());
    return state.hasLevel(RuleLevel.CONTINUED_CUTS) && target != null && target.isContinued();
  }

  public static Verdict returnToCut(ClusterState state, VersionEvent.ReturnToCut event) {
    JobState job = state.existing(event.job());
    PreviousVersion version = job.versions().history().version(event.version());
    if (version == null) {
      return Verdict.notFound(
          state,
          "%s has no previous version %d; 'cairn job versions' lists those that are kept"
              .formatted(job.id(), event.version()));
    }
    NameHistory.Stored cut = cutOf(state, version);
    if (cut == null) {
      return Verdict.conflict(
          state,
          "the cut of version %d is not kept; roll back on today's state, or start from a savepoint"
              .formatted(version.number()));
    }
    String obstacle = obstacle(state, job, cut);
    if (obstacle != null) {
      return Verdict.conflict(state, obstacle);
    }
    String reason =
        "rolled back to version %d and %s%s"
            .formatted(
                version.number(), cut.shown(), event.who().isEmpty() ? "" : " by " + event.who());
    if (state.hasLevel(RuleLevel.SAFE_CHANGES)) {
      return onProbation(state, job, version, cut, event);
    }
    return job.status().isEnded() || !version.job().equals(job.id())
        ? asNewJob(state, job, version, cut, reason)
        : inPlace(state, job, version, reason);
  }

  private static Verdict onProbation(
      ClusterState state,
      JobState job,
      PreviousVersion version,
      NameHistory.Stored cut,
      VersionEvent.ReturnToCut event) {
    RestoreRules.Resolved from = resolve(state, version, cut);
    RestoreOrigin origin = from.origin();
    if (origin == null) {
      return Verdict.rejected(state, from.code(), from.why());
    }
    boolean usual = event.timeoutMillis() == 0;
    UpgradeRequest request =
        new UpgradeRequest(
            WithoutCheckpoints.fitted(state, version.spec(), origin)
                .withPolicy(job.spec().policy()),
            List.of(),
            new TreeMap<>(),
            usual ? UpgradeRequest.DEFAULT_RETURN_TIMEOUT_MILLIS : event.timeoutMillis(),
            event.who().isEmpty() ? "unknown" : event.who(),
            usual ? UpgradeRequest.DEFAULT_PROBATION_MILLIS : event.probationMillis(),
            new VersionStep(version.number(), false));
    if (job.status().isEnded()) {
      return afterEnd(state, job, request, origin);
    }
    String lack = Slots.lack(state, job, version.spec().graph());
    Upgrade upgrade =
        Upgrade.requested(state, job, request).withToCut(new CutReturn(origin, false));
    return lack == null
        ? Verdict.accepted(UpgradeRules.with(state, job, upgrade), job.id().value())
        : Verdict.conflict(state, lack);
  }

  /**
   * A job that has ended cannot run again. A new job continues its name, and is switched at once.
   * If the return fails, the name therefore still continues from today's state.
   */
  private static Verdict afterEnd(
      ClusterState state, JobState ended, UpgradeRequest request, RestoreOrigin cut) {
    JobSpec today = ended.spec().withPolicy(ended.policy());
    JobSpec old = request.spec().withPolicy(ended.policy());
    VersionHistory history = ended.versions().history();
    RestoreRules.Resolved exact =
        Continuation.resolve(state, today, RestoreWish.continuing(List.of()));
    if (exact.origin() == null) { // The name has no state that a failed return could spoil.
      return SubmitRules.start(
          state,
          old,
          new RestoreRules.Resolved(cut, Outcome.Code.INVALID, ""),
          history.leavingForCut(
              state, today, ended, CheckpointId.NONE, request.step().returnsTo(), Set.of()));
    }
    Verdict started = SubmitRules.start(state, today, exact, history);
    if (!started.outcome().isAccepted()) {
      return started;
    }
    ClusterState next = started.next();
    if (next.job(cut.job()) == null) {
      return SubmitRules.full(state);
    }
    JobState job = next.existing(new JobId(next.lastJob()));
    Upgrade upgrade = Upgrade.requested(next, job, request.withSpec(old)).withWasEnded(true);
    return new Verdict(
        switchOver(next, job, upgrade, new CutReturn(cut, false)), started.outcome());
  }

  /** Handles any submission, because only this class can tell whether it is a rollback. */
  public static Verdict submit(ClusterState state, JobEvent.SubmitJob event) {
    Verdict rollback =
        SubmitRules.refusal(state, event.spec()) == null ? submitted(state, event) : null;
    return rollback != null ? rollback : SubmitRules.submit(state, event);
  }

  /**
   * Handles a submission that rolls an ended job back on today's state, as {@link #afterEnd} does a
   * return. What it drops belongs to the upgrade, so a failure leaves no consent behind. Returns
   * null for every other submission.
   */
  private static @Nullable Verdict submitted(ClusterState state, JobEvent.SubmitJob event) {
    RestoreWish wish = event.restore();
    if (wish == null
        || wish.job() != null
        || wish.step().returnsTo() == 0
        || !state.hasLevel(RuleLevel.SAFE_CHANGES)) {
      return null;
    }
    JobSpec old = event.spec();
    JobState ended = state.jobNamed(old.name());
    if (ended == null || ended.spec().hasCodeOf(old) || ended.spec().graph().beginsAgain()) {
      return null;
    }
    JobSpec today = ended.spec().withPolicy(old.policy());
    RestoreRules.Resolved exact =
        Continuation.resolve(state, today, RestoreWish.continuing(List.of()));
    if (exact.origin() == null
        || RestoreRules.misfit(state, "", today.graph(), old.graph(), wish) != null) {
      return null;
    }
    Verdict started = SubmitRules.start(state, today, exact, ended.versions().history());
    if (!started.outcome().isAccepted()) {
      return started;
    }
    ClusterState next = started.next();
    JobState job = next.existing(new JobId(next.lastJob()));
    UpgradeRequest request =
        new UpgradeRequest(
            old,
            wish.dropped(),
            new TreeMap<>(),
            UpgradeRequest.DEFAULT_RETURN_TIMEOUT_MILLIS,
            "a submission",
            ChangeRules.COMMIT_MILLIS,
            wish.step());
    Upgrade upgrade =
        Upgrade.requested(next, job, WithoutCheckpoints.fitted(job, request)).withWasEnded(true);
    return new Verdict(UpgradeRules.switchOver(next, job, upgrade), started.outcome());
  }

  /**
   * Switches as soon as the sinks have committed the newest checkpoint, or cannot do so. A sink
   * that restores the cut may discard what is left uncommitted, which the way back needs.
   */
  static ClusterState prepare(ClusterState state, JobState job, Upgrade upgrade, CutReturn back) {
    boolean hopeless = job.status() == JobStatus.HELD || JobRules.isExhausted(job);
    return hopeless || !isUncommitted(job) ? switchOver(state, job, upgrade, back) : state;
  }

  private static boolean isUncommitted(JobState job) {
    return !job.newestCompleted().isNone() && UpgradeCut.uncommittedSink(job, any -> true) != null;
  }

  static ClusterState switchOver(
      ClusterState state, JobState job, Upgrade upgrade, CutReturn back) {
    // A COMMITTING checkpoint is aborted too, because its completion would end the probation.
    ClusterState next =
        ProtocolSteps.abortAll(state, job, Decision.Which.PROGRESS, AttemptEnd.REPLACED);
    JobState now = next.existing(job.id());
    // The ids that user code sees must increase, even from the cut of another job.
    now =
        ProtocolSteps.skipIds(now, back.origin().savepoint())
            .withReasonAt(
                "returns to the cut of version " + upgrade.request().step().returnsTo(),
                state.wallMillis());
    // A savepoint that is ahead becomes the way back, and no sink has committed its output.
    boolean uncommitted =
        isUncommitted(job)
            || job.completed().stream().anyMatch(one -> NewerSavepoints.isAhead(job, one));
    return UpgradeRules.switchOver(
        next.with(now), now, upgrade.withToCut(new CutReturn(back.origin(), uncommitted)));
  }

  /** Records a return whose version has completed a checkpoint, and keeps the way back. */
  static JobState returned(ClusterState state, JobState job, Upgrade upgrade, CutReturn back) {
    long number = upgrade.request().step().returnsTo();
    JobVersions versions = job.versions();
    PreviousVersion target = versions.history().version(number);
    CheckpointState cut = job.checkpoint(back.checkpointOf(job.id()));
    RestoreOrigin begun = upgrade.cut().isNone() ? job.savepoints().origin() : null;
    JobState source = begun == null ? null : state.job(begun.job());
    VersionHistory history =
        begun == null || source == null
            ? versions
                .history()
                .leavingForCut(state, upgrade.before(), job, upgrade.cut(), number, Set.of())
            : versions
                .history()
                .leavingForCut(
                    state, upgrade.before(), source, begun.savepoint(), number, begun.dropped());
    versions =
        cut == null || target == null
            ? versions.continuing(Attempt.NONE)
            : versions.returnedTo(target, cut.attempt()).continuing(cut.attempt());
    JobState next = job.withVersions(versions.with(history)).withBadRecords(List.of());
    return begun == null ? next : next.withSavepoints(job.savepoints().withOrigin(back.origin()));
  }

  private static RestoreRules.Resolved resolve(
      ClusterState state, PreviousVersion version, NameHistory.Stored cut) {
    return RestoreRules.from(
        state, cut, version.spec().graph(), RestoreWish.continuing(List.copyOf(version.lacking())));
  }

  private static @Nullable String obstacle(
      ClusterState state, JobState job, NameHistory.Stored cut) {
    JobState last = state.jobNamed(job.spec().name());
    if (last != null && !last.id().equals(job.id())) {
      return last.id() + " has the name " + job.spec().name() + " now; roll that job back instead";
    }
    if (cut.job().files().lacks(cut.checkpoint().segments())) {
      return "files of " + cut.shown() + " are missing or damaged; see 'cairn checkpoint verify'";
    }
    return job.status().isEnded() ? null : UpgradeRules.busy(state, job);
  }

  /** Returns without a probation, as old logs do. The job keeps its id and its slots. */
  private static Verdict inPlace(
      ClusterState state, JobState job, PreviousVersion version, String reason) {
    String lack = Slots.lack(state, job, version.spec().graph());
    if (lack != null) {
      return Verdict.conflict(state, lack);
    }
    AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, reason);
    // COMMIT POINT: a COMMITTING checkpoint is aborted too, so none of the bad version can follow.
    ClusterState next = ProtocolSteps.abortAll(state, job, Decision.Which.PROGRESS, cause);
    next = AttemptEnd.withReason(next, next.existing(job.id()), reason, cause);
    next = ProtocolSteps.goBack(next, next.existing(job.id()), version.cut());
    JobState old = next.existing(job.id()).withVersion(version.spec()).withBadRecords(List.of());
    JobVersions versions =
        old.versions()
            .with(leaving(state, job, version))
            .returnedTo(version, job.existing(version.cut()).attempt());
    next = RetentionRules.subsume(next.with(old.withVersions(versions)), job.id());
    return Verdict.accepted(next, job.id().value());
  }

  /** A job that has ended cannot run again, and none can go back to a checkpoint of another. */
  private static Verdict asNewJob(
      ClusterState state,
      JobState job,
      PreviousVersion version,
      NameHistory.Stored cut,
      String reason) {
    ClusterState ended =
        job.status().isEnded() ? state : JobRules.end(state, job, JobStatus.CANCELLED, reason);
    JobSpec spec = version.spec().withPolicy(job.policy());

    Verdict verdict =
        SubmitRules.start(ended, spec, resolve(state, version, cut), leaving(state, job, version));
    return verdict.outcome().isAccepted() ? verdict : new Verdict(state, verdict.outcome());
  }

  /** The version that is left has no cut, because its state is given up. */
  private static VersionHistory leaving(ClusterState state, JobState job, PreviousVersion target) {
    VersionStep back = new VersionStep(target.number(), false);
    return job.versions()
        .history()
        .leaving(state, job.spec(), job, CheckpointId.NONE, back, List.of())
        .withStateOf(target.number());
  }
}
