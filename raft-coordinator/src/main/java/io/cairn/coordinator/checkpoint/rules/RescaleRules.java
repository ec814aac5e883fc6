package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.state.AbortCause;
import io.cairn.coordinator.checkpoint.state.AbortReason;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.AttemptStatus;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobScale;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.state.RestartBudget;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for rescaling and restarting a job. An attempt is one deployment of a job, and each
 * restart begins a new one.
 *
 * <p>A running job first takes a RESCALE checkpoint. The job's sources emit nothing after the
 * barrier, and the next attempt continues from exactly there with the new parallelism. A job that
 * is not running needs no such checkpoint.
 *
 * <p>The previous parallelism is remembered until every task of the new attempt runs. No checkpoint
 * with the new parallelism can complete before then, so a rescale that fails can be undone.
 */
final class RescaleRules {
  private static final AbortCause REPLACED =
      AbortCause.of(AbortReason.NEWER_ATTEMPT, "the job gets another attempt");

  /**
   * The format level from which a job keeps taking checkpoints until its RESCALE checkpoint begins.
   * The leader uses that time to copy the state to the agents that will need it.
   */
  private static final int PREPARED_LEVEL = 9;

  private RescaleRules() {}

  static Verdict rescale(ClusterState state, Event.RescaleJob event) {
    JobState job = state.existing(event.job());
    Verdict upgrading = UpgradeRules.mustWait(state, job);
    if (upgrading != null) {
      return upgrading;
    }
    String obstacle = obstacle(state, job);
    if (obstacle != null) {
      return Verdict.conflict(state, obstacle);
    }
    JobGraph graph;
    try {
      graph = wanted(job.spec().graph(), event);
    } catch (IllegalArgumentException e) {
      return Verdict.invalid(state, String.valueOf(e.getMessage()));
    }
    long attempt = job.attemptNumber().value();
    if (graph.equals(job.spec().graph())) {
      // This also withdraws a rescale that is still being prepared.
      return Verdict.accepted(
          job.scale().wish() == null
              ? state
              : state.with(job.withScale(job.scale().withWish(null))),
          attempt);
    }
    String lack = Slots.lack(state, job, graph);
    if (lack != null) {
      return Verdict.conflict(state, lack);
    }
    JobState wishing =
        job.withScale(job.scale().withWish(new JobScale.Wish(graph.parallelism(), event.who())));
    // A SALVAGING job still waits for a checkpoint's uploads, and that checkpoint refers to the
    // tasks of the current graph.
    boolean later =
        job.status().hasLiveAttempt() || job.status() == JobStatus.SALVAGING || needsForeign(job);
    return Verdict.accepted(state.with(later ? wishing : switched(wishing)), attempt);
  }

  /** Stores what automatic scaling remembers. A step that it has chosen is a separate event. */
  static Verdict measured(ClusterState state, Event.LoadMeasured event) {
    JobState job = state.existing(event.job());
    return job.isLiveAttempt(event.attempt())
        ? Verdict.accepted(state.with(job.withScaling(event.scaling())))
        : Verdict.ignored(state, "the attempt is over");
  }

  /**
   * Returns whether the job has yet to restore another cluster's checkpoint. Restoring it needs the
   * original graph, so the rescale must wait.
   */
  private static boolean needsForeign(JobState job) {
    return job.savepoints().foreign() != null && job.newestCompleted().isNone();
  }

  private static @Nullable String obstacle(ClusterState state, JobState job) {
    if (job.status().isEnded()) {
      return job.id()
          + " has ended: "
          + job.status()
          + "; submit it again with another parallelism, and it continues";
    }
    if (StopRules.isStopping(job)) {
      return job.id() + " is stopping";
    }
    return (job.scale().wish() != null && !isPreparing(state, job)) || job.scale().unproven()
        ? job.id() + " is being rescaled already; wait until it is RUNNING"
        : null;
  }

  /** Returns why rescaling forbids a checkpoint of this kind now, or null if it does not. */
  static @Nullable String obstacle(ClusterState state, JobState job, CheckpointKind kind) {
    boolean wished = job.scale().wish() != null;
    if (kind == CheckpointKind.RESCALE) {
      return wished ? null : "nobody wants the job to be rescaled";
    }
    if (!wished || kind.endsJob()) {
      return null;
    }
    return isPreparing(state, job) && kind != CheckpointKind.RELOCATION
        ? null
        : "the job is being rescaled";
  }

  /**
   * Returns whether a job that is to be rescaled still runs normally. A user may then replace or
   * withdraw the rescale.
   */
  private static boolean isPreparing(ClusterState state, JobState job) {
    return state.members().format() >= PREPARED_LEVEL
        && job.status() == JobStatus.RUNNING
        && job.unfinished().stream().noneMatch(open -> open.kind() == CheckpointKind.RESCALE);
  }

  private static JobGraph wanted(JobGraph now, Event.RescaleJob event) {
    for (String named : event.operators().keySet()) {
      if (now.operator(named) == null) {
        throw new IllegalArgumentException(
            "the job has no operator "
                + named
                + ", but "
                + now.operators().stream().map(OperatorNode::id).toList());
      }
    }
    Set<String> fixed = now.fixedOperators();
    List<Integer> parallelism = new ArrayList<>();
    for (OperatorNode node : now.operators()) {
      boolean stays = event.parallelism() == 0 || fixed.contains(node.id());
      int others = stays ? node.parallelism() : event.parallelism();
      int wanted = event.operators().getOrDefault(node.id(), others);
      if (fixed.contains(node.id()) && wanted != node.parallelism()) {
        throw new IllegalArgumentException(
            "the job keeps "
                + node.id()
                + " at parallelism "
                + node.parallelism()
                + (node.fixed() ? "" : ", as that of its neighbour"));
      }
      node.checkMaximum(wanted);
      parallelism.add(wanted);
    }
    return now.withParallelism(parallelism);
  }

  /** Applies the requested parallelism to the job's graph. The caller has ended the attempt. */
  private static JobState switched(JobState job) {
    JobScale.Wish wish = job.scale().wish();
    if (wish == null) {
      return job;
    }
    JobGraph before = job.spec().graph();
    AttemptState attempt = job.attempt();
    // No failover region can keep running once the graph has changed.
    JobState still =
        attempt != null && attempt.isPartlyDown()
            ? job.withAttempt(attempt.withStatus(AttemptStatus.FAILED))
            : job;
    return still
        .withSpec(job.spec().withGraph(before.withParallelism(wish.parallelism())))
        .withScale(
            job.scale()
                .switched(before.parallelism(), job.attemptNumber(), job.checkpoints().values()));
  }

  /**
   * Handles a completed checkpoint. If it is the RESCALE checkpoint that the job is waiting for,
   * the attempt ends and the new parallelism takes effect.
   */
  static ClusterState cut(ClusterState state, JobId id, CheckpointState completed) {
    JobState job = state.existing(id);
    if (completed.kind() != CheckpointKind.RESCALE || !isWaiting(job)) {
      return state;
    }
    ClusterState over = over(state, job, REPLACED);
    return over.with(switched(over.existing(id)));
  }

  /**
   * Handles an aborted checkpoint. If it is the RESCALE checkpoint that the job is waiting for, the
   * rescale is cancelled. The attempt ends nevertheless, because its sources may have stopped.
   */
  static ClusterState uncut(
      ClusterState state, JobId id, CheckpointState aborted, AbortCause cause) {
    JobState job = state.existing(id);
    if (aborted.kind() != CheckpointKind.RESCALE || !isWaiting(job)) {
      return state;
    }
    String reason =
        "not rescaled: checkpoint "
            + aborted.id()
            + " was aborted, "
            + cause.reason()
            + (cause.detail().isEmpty() ? "" : ": " + cause.detail());
    JobState kept = job.withScale(job.scale().withWish(null));
    return over(state.with(kept), kept, reason, REPLACED);
  }

  /** Ends the attempt, if there is one, so that a job with another graph or code can follow. */
  static ClusterState over(ClusterState state, JobState job) {
    return over(state, job, REPLACED);
  }

  private static boolean isWaiting(JobState job) {
    return job.scale().wish() != null && job.status() == JobStatus.RUNNING;
  }

  /**
   * Ends the attempt without counting a failure, so that the next attempt is due at once.
   * Checkpoints that still wait for acks are aborted.
   */
  static ClusterState over(ClusterState state, JobState job, String reason, AbortCause cause) {
    JobState explained = job.withReasonAt(Text.reason(reason), state.wallMillis());
    return over(state.with(explained), explained, cause);
  }

  /**
   * Ends the attempt without counting a failure. The job's recorded reason for its last restart
   * stays unchanged, and so does the time of that reason.
   */
  private static ClusterState over(ClusterState state, JobState job, AbortCause cause) {
    ClusterState next = Ending.abortAll(state, job, open -> open.status().wantsAcks(), cause);
    JobState held =
        next.existing(job.id())
            .withStatus(job.attempt() == null ? JobStatus.SUBMITTED : JobStatus.RESTARTING)
            .withBudget(new RestartBudget(0, state.elapsedMillis()));
    AttemptState attempt = job.attempt();
    return next.with(
        attempt == null ? held : held.withAttempt(attempt.withStatus(AttemptStatus.FAILED)));
  }

  /**
   * Applies a pending rescale after the attempt has failed. No task runs, so no RESCALE checkpoint
   * is needed. If there are too few slots, the rescale is cancelled.
   *
   * <p>After its first failure, a job with standbys restarts as it was instead, because its
   * standbys have the state of the present tasks. The rescale is then prepared again.
   */
  static ClusterState attemptFailed(ClusterState state, JobId id) {
    JobState job = state.existing(id);
    JobScale.Wish wish = job.scale().wish();
    boolean takesOver = job.policy().hasStandbys() && job.budget().failuresInRow() == 1;
    if (wish == null || needsForeign(job) || takesOver) {
      return state;
    }
    String lack = Slots.lack(state, job, job.spec().graph().withParallelism(wish.parallelism()));
    return state.with(
        lack == null
            ? switched(job)
            : job.withReasonAt(
                    Text.reason(job.reason() + "; not rescaled: " + lack), state.wallMillis())
                .withScale(job.scale().withWish(null)));
  }

  /**
   * Undoes a rescale after a task has failed, if the job has never run with the new parallelism.
   */
  static JobState takenBack(JobState job) {
    JobScale scale = job.scale();
    if (!scale.unproven()) {
      return job;
    }
    JobGraph now = job.spec().graph();
    JobGraph before = now.withParallelism(scale.before(now.parallelism()));
    return job.withSpec(job.spec().withGraph(before)).withScale(scale.takenBack());
  }

  static Verdict restart(ClusterState state, Event.RestartJob event) {
    JobState job = state.existing(event.job());
    if (job.status().isEnded()) {
      return Verdict.conflict(
          state, job.id() + " has ended: " + job.status() + "; submit it again, and it continues");
    }
    CheckpointId from = event.from();
    Outcome.Rejected obstacle = from.isNone() ? null : HoldRules.obstacle(job, from);
    if (obstacle != null) {
      return Verdict.rejected(state, obstacle.code(), obstacle.reason());
    }
    String by = event.who().isEmpty() ? "" : " by " + event.who();
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null) {
      return Verdict.accepted(
          UpgradeRules.rollBack(state, job, upgrade, "the job was restarted" + by));
    }
    if (job.attempt() == null) {
      return Verdict.accepted(state);
    }
    AbortCause cause =
        new AbortCause(
            AbortReason.PERSON, "the job was restarted", AbortCause.NO_TASK, event.who());
    ClusterState back = from.isNone() ? state : HoldRules.backTo(state, job, from);
    String reason = "restarted" + (from.isNone() ? "" : " from checkpoint " + from) + by;
    ClusterState over = over(back, back.existing(job.id()), reason, cause);
    return Verdict.accepted(attemptFailed(over, job.id()));
  }
}
