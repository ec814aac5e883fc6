package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.AttemptEnd;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.jobs.SettingsRules;
import io.cairn.coordinator.state.rules.jobs.SubmitRules;
import io.cairn.coordinator.state.rules.jobs.WithoutCheckpoints;
import io.cairn.coordinator.state.rules.restores.RestoreRules;
import io.cairn.coordinator.state.rules.restores.RetentionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules that begin and end the upgrade of a job, and that say what else may happen meanwhile.
 * {@link UpgradeSteps} leads an upgrade from one status to the next. See
 * docs/decisions/upgrade-in-the-log.md.
 *
 * <p>The <em>cut</em> is the last checkpoint of the old version. The new version starts from it.
 * Sinks commit only up to the newest completed checkpoint, so the new version has no effect outside
 * the cluster until it completes one. Until then, the old version can go on from the cut.
 */
public final class UpgradeRules {
  private UpgradeRules() {}

  public static Verdict upgrade(ClusterState state, VersionEvent.UpgradeJob event) {
    JobState job = state.existing(event.job());
    UpgradeRequest request = WithoutCheckpoints.fitted(job, event.to());
    Verdict refusal = refusal(state, job, request);
    refusal = refusal == null ? WithoutCheckpoints.refusal(state, job, event.to()) : refusal;
    if (refusal != null) {
      return refusal;
    }
    JobSettings policy;
    try {
      policy = CheckpointSchedule.of(job.spec().policy()).with(request.settings()).policy();
    } catch (IllegalArgumentException outOfRange) {
      return Verdict.invalid(state, String.valueOf(outOfRange.getMessage()));
    }
    Upgrade upgrade =
        Upgrade.requested(state, job, request.withSpec(request.spec().withPolicy(policy)));
    return Verdict.accepted(with(state, job, upgrade), upgrade.id());
  }

  private static @Nullable Verdict refusal(
      ClusterState state, JobState job, UpgradeRequest request) {
    String busy = busy(state, job);
    if (busy != null) {
      return Verdict.conflict(state, busy);
    }
    JobSpec spec = request.spec();
    if (!spec.name().equals(job.spec().name())) {
      return Verdict.invalid(
          state, "the job is called " + job.spec().name() + ", and an upgrade cannot rename it");
    }
    String misfit =
        RestoreRules.misfit(
            state,
            "the old version",
            job.spec().graph(),
            spec.graph(),
            RestoreWish.continuing(request.dropped()));
    if (misfit != null) {
      return Verdict.invalid(state, misfit);
    }
    if (job.versions().isFull(job.checkpoints())) {
      return Verdict.rejected(
          state,
          Outcome.Code.LIMIT,
          job.id()
              + " has checkpoints of too many former versions; delete old savepoints, or stop the"
              + " job with a savepoint and submit the new version");
    }
    String lack = Slots.lack(state, job, spec.graph());
    return lack == null ? SubmitRules.unusableLibrary(state, spec) : Verdict.conflict(state, lack);
  }

  /** Gives an upgrade up at a user's request. Before the cut, the old version does not notice. */
  public static Verdict withdraw(ClusterState state, VersionEvent.UpgradeWithdrawn event) {
    JobState job = state.existing(event.job());
    Upgrade upgrade = job.versions().upgrade();
    if (upgrade == null || event.upgrade() < 1 || event.upgrade() > upgrade.id()) {
      return Verdict.notFound(state, job.id() + " has no upgrade " + event.upgrade());
    }
    if (event.upgrade() < upgrade.id()) {
      return Verdict.conflict(
          state,
          "upgrade "
              + event.upgrade()
              + " has ended, and upgrade "
              + upgrade.id()
              + " has followed it");
    }
    String reason = "withdrawn" + (event.who().isEmpty() ? "" : " by " + event.who());
    return switch (upgrade.status()) {
      case DONE ->
          Verdict.conflict(
              state, "upgrade " + upgrade.id() + " is done; 'cairn job rollback' takes it back");
      case ROLLED_BACK -> Verdict.accepted(state);
      default -> Verdict.accepted(rollBack(state, job, upgrade, reason));
    };
  }

  /** Returns why the job cannot get another version now, or null if it can. */
  static @Nullable String busy(ClusterState state, JobState job) {
    if (job.status().isEnded()) {
      return job.id()
          + " has ended: "
          + job.status()
          + "; submit the new version, and it continues";
    }
    return job.isStopping()
        ? job.id() + " is stopping"
        : JobChange.conflict(state, job, CheckpointKind.UPGRADE);
  }

  static ClusterState with(ClusterState state, JobState job, Upgrade upgrade) {
    return state.with(job.withVersions(job.versions().with(upgrade)));
  }

  /** Ends the old version's attempt, and gives the job the new version. */
  static ClusterState switchOver(ClusterState state, JobState job, Upgrade upgrade) {
    ClusterState over = AttemptEnd.replaced(state, job);
    Upgrade starting =
        upgrade
            .with()
            .status(UpgradeStatus.STARTING)
            .cut(over.existing(job.id()).newestCompleted())
            .sinceElapsedMillis(state.elapsedMillis())
            .done();
    return with(over, over.existing(job.id()).withVersion(upgrade.request().spec()), starting);
  }

  /**
   * Makes the upgrade final, because the new version has completed a checkpoint. The settings
   * change only here, so that a rollback has none to undo. Overrides for bad records end with the
   * code that they were meant for, as they do when other code is submitted.
   */
  static ClusterState done(ClusterState state, JobState job, Upgrade upgrade) {
    UpgradeRequest request = upgrade.request();
    JobVersions versions = job.versions().asDone(triedToTheEnd(state, job, upgrade));
    CutReturn back = upgrade.toCut();
    if (back != null) {
      JobState returned = RollbackRules.returned(state, job.withVersions(versions), upgrade, back);
      return RetentionRules.subsume(state.with(returned), job.id());
    }
    if (state.hasLevel(RuleLevel.ROLLBACK)) {
      RestoreOrigin begun = upgrade.wasEnded() ? job.savepoints().origin() : null;
      JobState writer = begun == null ? job : state.existing(begun.job());
      CheckpointId cut = begun == null ? upgrade.cut() : begun.savepoint();
      versions =
          versions.with(
              versions
                  .history()
                  .leaving(
                      state, upgrade.before(), writer, cut, request.step(), request.dropped()));
    }
    ClusterState next = state.with(job.withVersions(versions).withBadRecords(List.of()));
    next = request.settings().isEmpty() ? next : withSettings(next, job, upgrade);
    return RetentionRules.subsume(next, job.id());
  }

  /** A version that has reached the end of its input has processed all of it. */
  private static Upgrade triedToTheEnd(ClusterState state, JobState job, Upgrade upgrade) {
    if (upgrade.request().probationMillis() == 0
        || !job.existing(job.newestCompleted()).kind().endsJob()) {
      return upgrade;
    }
    JobGraph graph = job.spec().graph();
    List<String> all = graph.operators().stream().map(OperatorNode::id).toList();
    return upgrade.withProbation(upgrade.probation().plus(all, graph, state.elapsedMillis()));
  }

  private static ClusterState withSettings(ClusterState state, JobState job, Upgrade upgrade) {
    UpgradeRequest request = upgrade.request();
    JobEvent.SettingsChanged change =
        new JobEvent.SettingsChanged(
            "upgrade-" + upgrade.id(),
            job.id(),
            request.who(),
            state.wallMillis(),
            request.settings());
    return SettingsRules.change(state, change).next();
  }

  /**
   * Gives the upgrade up. The old version restarts if its sources have stopped for the cut, or if
   * the new version has taken its place.
   */
  public static ClusterState rollBack(
      ClusterState state, JobState job, Upgrade upgrade, String reason) {
    boolean switched = upgrade.status() == UpgradeStatus.STARTING;
    boolean halted = upgrade.status() == UpgradeStatus.CUTTING && job.status() == JobStatus.RUNNING;
    AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, "not upgraded: " + reason);
    // COMMIT POINT: a COMMITTING checkpoint of the new version is aborted too, so a MetadataDurable
    // that follows is ignored, and no sink ever commits output of this version.
    ClusterState next = switched ? abortCheckpoints(state, job, cause) : state;
    if ((switched || halted) && !job.status().isEnded()) {
      next = AttemptEnd.withReason(next, next.existing(job.id()), cause.detail(), cause);
    }
    JobState now = next.existing(job.id());
    JobState old = switched ? now.withVersion(upgrade.before()) : now;
    JobVersions versions = old.versions().asRolledBack(upgrade, reason, state.elapsedMillis());
    next = next.with(old.withVersions(versions));
    return upgrade.wasEnded() && !job.status().isEnded()
        ? JobRules.end(
            next, next.existing(job.id()), JobStatus.FAILED, "not rolled back: " + reason)
        : JobRules.giveUpIfExhausted(next, job.id());
  }

  /** Records whether the job's state is the cause, for an upgrade that is about to be given up. */
  static Upgrade blamingState(ClusterState state, Upgrade upgrade, boolean unfit) {
    return upgrade.withStateUnfit(unfit && state.hasLevel(RuleLevel.SAFE_CHANGES));
  }

  private static ClusterState abortCheckpoints(ClusterState state, JobState job, AbortCause cause) {
    return ProtocolSteps.abortAll(state, job, Decision.Which.PROGRESS, cause);
  }

  /** Gives the upgrade up, or lets it wait, if its slots are gone. */
  static ClusterState slotsChanged(ClusterState state, PendingUpgrade pending) {
    JobState job = pending.job();
    Upgrade upgrade = pending.upgrade();
    String lack = Slots.lack(state, job, pending.targetGraph());
    if (lack != null && isInTheWay(state, pending)) {
      return rollBack(state, job, upgrade, lack);
    }
    boolean waits = lack != null || job.status() != JobStatus.RUNNING;
    if (pending.phase() != JobChange.Phase.REQUESTED || waits == upgrade.waiting()) {
      return state;
    }
    return with(
        state, job, upgrade.withWaiting(waits).withSinceElapsedMillis(state.elapsedMillis()));
  }

  /** Returns whether the old version could run again, or could leave a draining agent. */
  private static boolean isInTheWay(ClusterState state, PendingUpgrade pending) {
    JobState job = pending.job();
    boolean blocks =
        pending.phase() == JobChange.Phase.SWITCHED
            ? !job.status().hasLiveAttempt()
            : pending.phase() == JobChange.Phase.REQUESTED && PendingDrain.isDue(state, job);
    return blocks && Slots.lack(state, job, pending.fallbackGraph()) == null;
  }
}
