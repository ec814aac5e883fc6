package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Probation;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.RuleLevel;
import org.jspecify.annotations.Nullable;

/**
 * Leads the upgrade of a job from one status to the next. The step follows from the job's state
 * alone, and is taken in the same log entry as the event that made it possible. The rules of other
 * events therefore need to know little about upgrades, and a new leader has nothing to recover.
 *
 * <p>The <em>cut</em> is the last checkpoint of the old version. The new version starts from it.
 */
public final class UpgradeSteps {
  /**
   * The number of the new version's attempts that may be lost with an agent. A single loss is
   * hardly the fault of the new code, but code can also crash its agents.
   */
  static final int TOLERATED_LOSSES = 2;

  /**
   * A checkpoint that has been open for this long may be hanging. A waiting upgrade then tells the
   * user why it cannot start from the newest completed checkpoint instead.
   */
  private static final long SLOW_CHECKPOINT_MILLIS = 30_000;

  private UpgradeSteps() {}

  /** Takes the steps that an accepted event has made possible. */
  static ClusterState after(ClusterState state, Event event) {
    // JobHeld steps the upgrades of all jobs, because logs of level 13 were applied that way.
    if (event instanceof OfJob of && !(event instanceof JobEvent.JobHeld)) {
      return step(state, state.job(of.job()));
    }
    ClusterState next = state;
    if (event instanceof AgentEvent.AgentLost
        || event instanceof AgentEvent.RegisterAgent
        || event instanceof HealthEvent.TasksEvicted
        || event instanceof JobEvent.JobHeld) {
      for (JobState job : state.jobs().values()) {
        next = step(next, next.job(job.id()));
      }
    }
    return next;
  }

  private static ClusterState step(ClusterState state, @Nullable JobState job) {
    Upgrade upgrade = job == null ? null : job.versions().inProgress();
    if (job == null || upgrade == null) {
      return state;
    }
    boolean switched = upgrade.status() == UpgradeStatus.STARTING;
    if (switched && !job.newestCompleted().equals(upgrade.cut())) {
      return UpgradeRules.done(state, job, upgrade);
    }
    if (job.status().isEnded()) {
      return UpgradeRules.rollBack(state, job, upgrade, "the job is " + job.status());
    }
    if (switched) {
      return starting(state, job, upgrade);
    }
    if (job.status() == JobStatus.STOPPING) {
      return UpgradeRules.rollBack(state, job, upgrade, "the job's input has ended");
    }
    CutReturn back = upgrade.toCut();
    if (back != null) {
      return RollbackRules.prepare(state, job, upgrade, back);
    }
    if (job.status() != JobStatus.RUNNING) {
      return withoutCut(state, job, upgrade);
    }
    return upgrade.status() == UpgradeStatus.CUTTING
        ? cutting(state, job, upgrade)
        : preparing(state, job, upgrade);
  }

  private static ClusterState preparing(ClusterState state, JobState job, Upgrade upgrade) {
    return job.unfinished().stream().anyMatch(open -> open.kind() == CheckpointKind.UPGRADE)
        ? UpgradeRules.with(state, job, upgrade.withStatus(UpgradeStatus.CUTTING))
        : state;
  }

  private static ClusterState cutting(ClusterState state, JobState job, Upgrade upgrade) {
    // No checkpoint may begin after the cut, so the cut is the last one.
    CheckpointState cut = job.existing(job.lastCheckpoint());
    if (cut.cause() != null) {
      boolean hangs = cut.abort() == AbortReason.TIMEOUT && isFreeToSwitch(state, job);
      String obstacle = hangs ? obstacle(state, job, upgrade) : null;
      if (hangs && obstacle == null) {
        return UpgradeRules.switchOver(state, job, upgrade.withCutGivenUp(true));
      }
      String also =
          obstacle == null ? "" : "; the newest checkpoint cannot replace it: " + obstacle;
      return giveUp(state, job, upgrade, aborted("its cut", cut) + also, hangs);
    }
    return cut.status().isUnfinished() || !upgrade.cut().isNone()
        ? state
        : UpgradeRules.with(state, job, withCut(upgrade, cut));
  }

  private static Upgrade withCut(Upgrade upgrade, CheckpointState cut) {
    return upgrade.withCut(cut.id()).withSinceElapsedMillis(cut.endedElapsedMillis());
  }

  /** Gives the job the new version if the slots are still there. The cut is committed. */
  static ClusterState switchAtCut(ClusterState state, PendingUpgrade pending) {
    JobState job = pending.job();
    Upgrade upgrade = withCut(pending.upgrade(), job.existing(job.newestCompleted()));
    String lack = Slots.lack(state, job, upgrade.request().spec().graph());
    return lack == null
        ? UpgradeRules.switchOver(state, job, upgrade)
        : UpgradeRules.rollBack(state, job, upgrade, lack);
  }

  /**
   * Handles an old version that does not run. Its newest checkpoint serves as the cut if it can.
   * Otherwise the old version is started again, so that it can take a cut.
   */
  private static ClusterState withoutCut(ClusterState state, JobState job, Upgrade upgrade) {
    Upgrade waiting = upgrade.withStatus(UpgradeStatus.PREPARING).withCut(CheckpointId.NONE);
    boolean lastChance = job.status() == JobStatus.HELD || JobRules.isExhausted(job);
    // A checkpoint that is being salvaged or is COMMITTING may yet become the newest one.
    if (job.unfinishedProgress() == 0) {
      String obstacle = obstacle(state, job, upgrade);
      // In-flight records may have a type that the new version has changed. So a job that has only
      // failed once is given the chance to take an aligned cut.
      boolean urgent = lastChance || job.budget().failuresInRow() > 1;
      if (obstacle == null && (urgent || UpgradeCut.isAligned(job))) {
        return UpgradeRules.switchOver(state, job, waiting);
      }
      if (obstacle != null && lastChance) {
        return giveUp(state, job, waiting, obstacle, true);
      }
    }
    return upgrade.status() == UpgradeStatus.CUTTING
        ? UpgradeRules.with(state, job, waiting)
        : state;
  }

  private static @Nullable String obstacle(ClusterState state, JobState job, Upgrade upgrade) {
    String loss = UpgradeCut.obstacle(state, job, upgrade);
    return loss == null ? Slots.lack(state, job, upgrade.request().spec().graph()) : loss;
  }

  /** Rolls back before the switch. {@code blocked} says that no better checkpoint was to be had. */
  private static ClusterState giveUp(
      ClusterState state, JobState job, Upgrade upgrade, String reason, boolean blocked) {
    boolean unfit = blocked && UpgradeCut.obstacle(state, job, upgrade) != null;
    return UpgradeRules.rollBack(
        state, job, UpgradeRules.blamingState(state, upgrade, unfit), reason);
  }

  /** Returns the unfinished work for which a job's upgrade waits now, or null if there is none. */
  public static @Nullable String waitsFor(ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().pending();
    return upgrade != null
            && upgrade.toCut() == null
            && (job.status() != JobStatus.RUNNING
                || !upgrade.cut().isNone()
                || hasSlowCheckpoint(state, job)
                || UpgradeCut.awaitsSink(state, job, upgrade, state.elapsedMillis()))
        ? UpgradeCut.obstacle(state, job, upgrade)
        : null;
  }

  private static boolean hasSlowCheckpoint(ClusterState state, JobState job) {
    return job.unfinished().stream()
        .anyMatch(
            open ->
                state.elapsedMillis() - open.requestedElapsedMillis() >= SLOW_CHECKPOINT_MILLIS);
  }

  /**
   * Returns when the first checkpoint of the new version is due. In a rollback, the sinks first get
   * some time for the restored output, so that a store that refuses it fails the probation.
   */
  public static long firstCheckpointElapsedMillis(JobState job, Upgrade upgrade) {
    UpgradeRequest request = upgrade.request();
    boolean delivers =
        request.step().returnsTo() > 0
            && !job.continuesFrom().isNone()
            && UpgradeCut.committed(job).containsValue(CheckpointId.NONE);
    long left =
        upgrade.sinceElapsedMillis() + request.timeoutMillis() - upgrade.runningElapsedMillis();
    return Math.max(
        upgrade.firstCheckpointElapsedMillis(),
        delivers
            ? upgrade.runningElapsedMillis() + Math.min(ChangeRules.COMMIT_MILLIS, left / 2)
            : 0);
  }

  /** Watches the new version. {@link ChangeRules} rolls back at once if one of its tasks fails. */
  private static ClusterState starting(ClusterState state, JobState job, Upgrade upgrade) {
    CheckpointState last = job.checkpoint(job.lastCheckpoint());
    AbortReason abort = last == null ? null : last.abort();
    if (last != null
        && abort != null
        && (abort.isFailure() || abort == AbortReason.PERSON)
        && job.versions().of(last.attempt()) == null) {
      return UpgradeRules.rollBack(state, job, upgrade, aborted("its first checkpoint", last));
    }
    if (job.budget().failuresInRow() > TOLERATED_LOSSES || JobRules.isExhausted(job)) {
      return UpgradeRules.rollBack(state, job, upgrade, job.reason());
    }
    boolean runs = job.status() == JobStatus.RUNNING;
    if (runs == (upgrade.runningElapsedMillis() > 0)) {
      return state;
    }
    long since = runs ? Math.max(1, state.elapsedMillis()) : 0;
    return UpgradeRules.with(
        state, job, upgrade.withRunningElapsedMillis(since).withProbation(Probation.UNTRIED));
  }

  /** Records the work of the new version, as long as its first checkpoint has not begun. */
  public static Verdict tried(ClusterState state, VersionEvent.OperatorsTried event) {
    JobState job = state.existing(event.job());
    Upgrade upgrade = job.versions().starting();
    if (upgrade == null
        || job.status() != JobStatus.RUNNING
        || !job.attemptNumber().equals(event.attempt())
        || job.unfinishedProgress() > 0) {
      return Verdict.ignored(state, "attempt " + event.attempt() + " is not on probation");
    }
    Probation now =
        upgrade.probation().plus(event.operators(), job.spec().graph(), state.elapsedMillis());
    return Verdict.accepted(UpgradeRules.with(state, job, upgrade.withProbation(now)));
  }

  /**
   * Returns whether the new version could start from the newest checkpoint of an old version that
   * still runs. It would process the input since then again, of which no output is committed.
   */
  public static boolean mayGiveUpCut(ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().pending();
    return upgrade != null
        && job.status() == JobStatus.RUNNING
        && upgrade.toCut() == null
        && upgrade.cut().isNone()
        && isFreeToSwitch(state, job)
        && obstacle(state, job, upgrade) == null;
  }

  /** A checkpoint that is COMMITTING may yet become the newest one, so it must be awaited. */
  private static boolean isFreeToSwitch(ClusterState state, JobState job) {
    return state.hasLevel(RuleLevel.CUT_GIVEN_UP)
        && job.unfinished().stream().allMatch(open -> open.status().wantsAcks());
  }

  public static Verdict cutGivenUp(ClusterState state, VersionEvent.CutGivenUp event) {
    JobState job = state.existing(event.job());
    Upgrade upgrade = job.versions().pending();
    return upgrade != null
            && job.attemptNumber().equals(event.attempt())
            && mayGiveUpCut(state, job)
        ? Verdict.accepted(UpgradeRules.switchOver(state, job, upgrade.withCutGivenUp(true)))
        : Verdict.ignored(
            state, "attempt " + event.attempt() + " cannot be replaced without a cut");
  }

  private static String aborted(String what, CheckpointState checkpoint) {
    String detail = checkpoint.detail().isEmpty() ? "" : ": " + checkpoint.detail();
    return what + " " + checkpoint.id() + " was aborted, " + checkpoint.abort() + detail;
  }

  /**
   * Returns when the present step of the job's upgrade is overdue, by the clock in the replicated
   * state. The result is {@link Long#MAX_VALUE} if no upgrade is in progress, or if the step has a
   * limit of its own, as the copying of state and the checkpoint of the cut have.
   */
  static long deadlineElapsedMillis(ClusterState state, JobState job) {
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade == null) {
      return Long.MAX_VALUE;
    }
    UpgradeRequest request = upgrade.request();
    long limit = request.timeoutMillis();
    if (upgrade.status() == UpgradeStatus.PREPARING) {
      long requested = upgrade.requestedElapsedMillis();
      if (upgrade.toCut() != null) {
        return requested + Math.min(limit, ChangeRules.COMMIT_MILLIS);
      }
      if (UpgradeCut.awaitsSink(state, job, upgrade, requested + limit)) {
        return requested + limit;
      }
    }
    if (upgrade.status() == UpgradeStatus.CUTTING) {
      if (upgrade.cut().isNone()) {
        return Long.MAX_VALUE;
      }
      if (UpgradeCut.obstacle(state, job, upgrade) == null) {
        limit = Math.min(limit, ChangeRules.commitMillis(state, job));
      } else if (state.hasLevel(RuleLevel.SAFE_CHANGES)) {
        limit = Math.min(limit, UpgradeCut.DELIVERY_MILLIS);
      }
    } else if (upgrade.status() == UpgradeStatus.PREPARING && !isWaiting(state, job, upgrade)) {
      return Long.MAX_VALUE;
    }
    long due = upgrade.sinceElapsedMillis() + limit;
    return due < 0 ? Long.MAX_VALUE : due;
  }

  /** Returns whether a PREPARING upgrade waits for slots, or for the job to run. */
  private static boolean isWaiting(ClusterState state, JobState job, Upgrade upgrade) {
    return state.hasLevel(RuleLevel.KEPT_SLOTS)
        ? upgrade.waiting()
        : job.status() != JobStatus.RUNNING
            || Slots.lack(state, job, upgrade.request().spec().graph()) != null;
  }

  static Verdict overdue(ClusterState state, VersionEvent.ChangeOverdue event) {
    JobState job = state.existing(event.job());
    Upgrade upgrade = job.versions().inProgress();
    if (upgrade == null || state.elapsedMillis() < deadlineElapsedMillis(state, job)) {
      return Verdict.ignored(state, "no upgrade of " + job.id() + " is overdue");
    }
    CutReturn back = upgrade.toCut();
    if (back != null && upgrade.isBeforeSwitch()) {
      return Verdict.accepted(RollbackRules.switchOver(state, job, upgrade, back));
    }
    long limit =
        upgrade.status() == UpgradeStatus.CUTTING && state.hasLevel(RuleLevel.SAFE_CHANGES)
            ? deadlineElapsedMillis(state, job) - upgrade.sinceElapsedMillis()
            : upgrade.request().timeoutMillis();
    String late = "timed out after " + limit + " ms: ";
    if (upgrade.status() == UpgradeStatus.STARTING) {
      String reason = late + lacking(state, job);
      return Verdict.accepted(UpgradeRules.rollBack(state, job, upgrade, reason));
    }
    String obstacle = obstacle(state, job, upgrade);
    if (obstacle == null && job.unfinishedProgress() == 0) {
      return Verdict.accepted(UpgradeRules.switchOver(state, job, upgrade));
    }
    String why = obstacle == null ? "the old version is " + job.status() : obstacle;
    return Verdict.accepted(giveUp(state, job, upgrade, late + why, true));
  }

  /** Says how far the new version has come. */
  private static String lacking(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    if (attempt == null || !job.status().hasLiveAttempt()) {
      String slots = state.hasLevel(RuleLevel.SAFE_CHANGES) ? Slots.lack(state, job, graph) : null;
      return slots == null ? "the new version is still " + job.status() : slots;
    }
    for (int task = 0; task < graph.taskCount(); task++) {
      if (attempt.tasks().get(task) == null) {
        return graph.taskName(task) + " of the new version has not started";
      }
    }
    for (CheckpointState open : job.unfinished()) {
      for (int task = 0; open.kind().isProgress() && task < open.taskCount(); task++) {
        if (!open.isAcked(task)) {
          return graph.taskName(task) + " has not acknowledged the first checkpoint";
        }
      }
    }
    return "the new version has completed no checkpoint";
  }
}
