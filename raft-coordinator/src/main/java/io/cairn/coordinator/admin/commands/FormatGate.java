package io.cairn.coordinator.admin.commands;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Holds a command back until the cluster has reached the {@link FormatLevel} that the command
 * needs. The format level is the version of the data formats that all processes of the cluster
 * understand. Each command becomes an event in the Raft log. A coordinator of an older release
 * would not understand an event of a higher level, and its state would diverge.
 *
 * <p>A new cluster starts at the first level, and its leader raises the level right away. A command
 * that arrives before then waits briefly instead of failing.
 */
final class FormatGate {
  /**
   * The longest wait. It is twice the time that a leader needs to raise the level, and well below
   * {@link Limits#CONSENSUS}.
   */
  private static final Duration WAIT = Duration.ofMillis(1_500);

  private static final long LOOK_MILLIS = 50;

  private FormatGate() {}

  /**
   * Returns a future that completes when the cluster has the level that the event needs. It fails
   * with a {@link ProblemException} if the level is not reached in time.
   */
  static CompletableFuture<Integer> open(ReplicatedState replica, Event event) {
    return open(replica, required(event));
  }

  private static CompletableFuture<Integer> open(ReplicatedState replica, RequiredLevel need) {
    return await(replica, need, System.nanoTime() + WAIT.toNanos());
  }

  /**
   * Works like {@link #open(ReplicatedState, Event)}, for a request that any coordinator answers. A
   * low level may then only mean that this replica lags, or that a new cluster has no leader yet.
   * The replica therefore catches up first, which fails if there is no leader.
   */
  static CompletableFuture<Integer> openOnAnyReplica(ReplicatedState replica, RequiredLevel need) {
    if (replica.state().members().format() >= need.level()) {
      return open(replica, need);
    }
    return replica
        .readLinearizable()
        .orTimeout(Limits.consensus(replica).toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(current -> open(replica, need));
  }

  /**
   * Returns the level that an event needs. Normally, each field of the event declares its level.
   * One case is checked here instead, because an existing field got a wider meaning. A submission
   * lists the operators whose state is dropped during the restore. From a later level on, that list
   * may also name individual states of an operator.
   */
  static RequiredLevel required(Event event) {
    RequiredLevel declared = RequiredLevel.of(event);
    if (event instanceof JobEvent.SubmitJob submit
        && submit.restore() != null
        && submit.restore().dropsStates()) {
      return declared.max(new RequiredLevel(SinceLevel.DROPPED_STATES, "dropping a single state"));
    }
    return declared;
  }

  /**
   * Adapts the edges in a submitted job's graph to the cluster's format level. Two details of an
   * edge need format level 8: that it must not be chained, and the side output from which it
   * starts. A job can run without these details. So if the level is not raised in time, they are
   * dropped and the submission is still accepted.
   */
  static CompletableFuture<Event> fitted(ReplicatedState replica, JobEvent.SubmitJob submit) {
    JobGraph graph = submit.spec().graph();
    if (graph.beginsAgain()) {
      var unmarked =
          new JobEvent.SubmitJob(
              submit.requestId(), submit.spec().withGraph(graph.keepingState()), submit.restore());
      // Both waits for the level run at the same time.
      return open(replica, submit)
          .handle((level, refusal) -> refusal == null)
          .thenCombine(fitted(replica, unmarked), (open, older) -> open ? submit : older);
    }
    List<OperatorNode> bare = graph.operators().stream().map(OperatorNode::withoutTraits).toList();
    if (!bare.equals(graph.operators())) {
      JobSpec older = submit.spec().withGraph(new JobGraph(bare, graph.edges(), graph.keyGroups()));
      Event withoutTraits = new JobEvent.SubmitJob(submit.requestId(), older, submit.restore());
      return fitted(replica, submit, withoutTraits);
    }
    List<Edge> plain =
        graph.edges().stream()
            .map(edge -> new Edge(edge.from(), edge.to(), edge.partitioning()))
            .toList();
    if (plain.equals(graph.edges())) {
      return CompletableFuture.completedFuture(submit);
    }
    JobSpec older =
        submit.spec().withGraph(new JobGraph(graph.operators(), plain, graph.keyGroups()));
    return fitted(
        replica, submit, new JobEvent.SubmitJob(submit.requestId(), older, submit.restore()));
  }

  private static CompletableFuture<Event> fitted(
      ReplicatedState replica, JobEvent.SubmitJob submit, Event withoutDetails) {
    // If the job needs a higher level even without those details, the command will wait
    // for that level when it is proposed. Waiting here too would use up the request's time limit.
    if (required(withoutDetails).level() > replica.state().members().format()) {
      return CompletableFuture.completedFuture(submit);
    }
    return open(replica, submit)
        .handle((level, refusal) -> refusal == null ? submit : withoutDetails);
  }

  /** Returns a new version without the mark that it begins again, if the level lacks that mark. */
  static JobSpec forLevelOf(ClusterState state, JobSpec spec) {
    return state.hasLevel(RuleLevel.BEGINS_AGAIN)
        ? spec
        : spec.withGraph(spec.graph().keepingState());
  }

  private static CompletableFuture<Integer> await(
      ReplicatedState replica, RequiredLevel need, long untilNanos) {
    int level = replica.state().members().format();
    if (level >= need.level()) {
      return CompletableFuture.completedFuture(level);
    }
    if (System.nanoTime() - untilNanos > 0) {
      return CompletableFuture.failedFuture(
          ProblemException.of(
              409,
              "format-level",
              "%s needs format level %d, but the cluster stays at %d until all its"
                      .formatted(need.feature(), need.level(), level)
                  + " coordinators and agents are upgraded and reachable"));
    }
    return CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(LOOK_MILLIS, TimeUnit.MILLISECONDS))
        .thenCompose(passed -> await(replica, need, untilNanos));
  }
}
