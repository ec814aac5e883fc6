package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingRescale;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a request to rescale a job. {@link PendingRescale} carries the rescale on.
 *
 * <p>A running job first takes a RESCALE checkpoint. The job's sources emit nothing after the
 * barrier, and the next attempt continues from exactly there with the new parallelism. A job that
 * is not running needs no such checkpoint.
 */
public final class RescaleRules {
  /** Begins the reason of a job whose rescale a failed task has undone. */
  public static final String TAKEN_BACK = "not rescaled, for with the new parallelism ";

  private RescaleRules() {}

  public static Verdict rescale(ClusterState state, JobEvent.RescaleJob event) {
    JobState job = state.existing(event.job());
    if (isShortOfSlots(state, job)) {
      return rescaleWaiting(state, job, event);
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

  /** Returns whether the rules for a job that waits for slots apply to this job. */
  static boolean isShortOfSlots(ClusterState state, JobState job) {
    return state.hasLevel(RuleLevel.KEPT_SLOTS) && Slots.isWaitingForThem(state, job);
  }

  /**
   * Returns why a job whose attempt ends cannot get this graph, or null if it can. A smaller graph
   * is accepted even if it does not fit yet, because it will fit sooner than the present one.
   */
  static @Nullable String lack(ClusterState state, JobState job, JobGraph graph) {
    return state.hasLevel(RuleLevel.KEPT_SLOTS) && Slots.isSmaller(state, job, graph)
        ? null
        : Slots.lack(state, job, graph);
  }

  /**
   * Rescales a job that waits for slots. No pending change may prevent that, because the change
   * cannot end before the job runs. An upgrade is rolled back, and another rescale is replaced. A
   * stop stays in force.
   */
  private static Verdict rescaleWaiting(
      ClusterState state, JobState job, JobEvent.RescaleJob event) {
    Upgrade upgrade = job.versions().inProgress();
    String why = "the job waited for slots, and was rescaled";
    ClusterState next = upgrade == null ? state : UpgradeRules.rollBack(state, job, upgrade, why);
    JobState present = next.existing(job.id());
    JobGraph graph;
    try {
      graph = wanted(present.spec().graph(), event);
    } catch (IllegalArgumentException e) {
      return Verdict.invalid(state, String.valueOf(e.getMessage()));
    }
    long attempt = job.attemptNumber().value();
    if (present.status().isEnded()) {
      return Verdict.conflict(
          state,
          job.id()
              + " has used up its restarts; cancel it, and submit it with another parallelism");
    }
    if (graph.equals(job.spec().graph()) && upgrade == null) {
      return Verdict.accepted(state, attempt);
    }
    String lack = graph.equals(present.spec().graph()) ? null : lack(next, present, graph);
    if (lack != null) {
      return Verdict.conflict(state, lack);
    }
    JobState before = takenBack(present.withScale(present.scale().withWish(null)));
    JobScale.Wish wish = new JobScale.Wish(graph.parallelism(), event.who());
    return Verdict.accepted(
        next.with(
            graph.equals(before.spec().graph())
                ? before
                : switched(before.withScale(before.scale().withWish(wish)))),
        attempt);
  }

  /** Stores what automatic scaling remembers. A step that it has chosen is a separate event. */
  public static Verdict measured(ClusterState state, JobEvent.LoadMeasured event) {
    JobState job = state.existing(event.job());
    return job.isLiveAttempt(event.attempt())
        ? Verdict.accepted(state.with(job.withScaling(event.scaling())))
        : Verdict.ignored(state, "the attempt is over");
  }

  /**
   * Returns whether the job has yet to restore another cluster's checkpoint. A rescale then waits
   * for the job's first checkpoint, unless the job lacks the slots to take one.
   */
  static boolean needsForeign(JobState job) {
    return job.savepoints().foreign() != null && job.newestCompleted().isNone();
  }

  private static @Nullable String obstacle(ClusterState state, JobState job) {
    if (job.status().isEnded()) {
      return job.id()
          + " has ended: "
          + job.status()
          + "; submit it again with another parallelism, and it continues";
    }
    String conflict = JobChange.conflict(state, job, CheckpointKind.RESCALE);
    return conflict == null && job.isStopping() ? job.id() + " is stopping" : conflict;
  }

  private static JobGraph wanted(JobGraph now, JobEvent.RescaleJob event) {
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
      int wanted = event.parallelismOf(node, fixed);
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
  static JobState switched(JobState job) {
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
    if (needsForeign(job) && job.savepoints().foreignParallelism().isEmpty()) {
      still = still.withSavepoints(job.savepoints().withForeignParallelism(before.parallelism()));
    }
    return still
        .withSpec(job.spec().withGraph(before.withParallelism(wish.parallelism())))
        .withScale(
            job.scale()
                .switched(before.parallelism(), job.attemptNumber(), job.checkpoints().values()));
  }

  /**
   * Undoes a rescale after a task has failed, if the job has never run with the new parallelism.
   */
  public static JobState takenBack(JobState job) {
    JobScale scale = job.scale();
    if (!scale.unproven()) {
      return job;
    }
    JobGraph now = job.spec().graph();
    JobGraph before = now.withParallelism(scale.before(now.parallelism()));
    return job.withSpec(job.spec().withGraph(before)).withScale(scale.takenBack());
  }
}
