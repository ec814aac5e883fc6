package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.RestoreOrigin;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Holds a command back until the cluster has the {@link FormatLevel} that the command needs. An
 * older coordinator would not understand the event, and its state would diverge. A new cluster
 * starts at the first level and raises it at once, so an early command waits briefly instead of
 * failing.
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
    return await(replica, required(event), System.nanoTime() + WAIT.toNanos());
  }

  /**
   * Returns the level that an event needs. The fields of an event declare their levels. One case is
   * checked here instead, because an old field got a new meaning: from a later level on, the list
   * of dropped operators may also name single states.
   */
  static RequiredLevel required(Event event) {
    RequiredLevel declared = RequiredLevel.of(event);
    if (event instanceof Event.SubmitJob submit
        && submit.restore() != null
        && submit.restore().dropsStates()) {
      return declared.max(new RequiredLevel(RestoreOrigin.PROOF_LEVEL, "dropping a single state"));
    }
    return declared;
  }

  /**
   * Adapts the edges of a submitted job to the cluster's format level. Below format level 8, an
   * edge cannot say that it is unchained or name its side output. A job can run without that
   * information, so the submission is not refused. If the level is not raised in time, the
   * information is dropped.
   */
  static CompletableFuture<Event> fitted(ReplicatedState replica, Event.SubmitJob submit) {
    JobGraph graph = submit.spec().graph();
    List<Edge> plain =
        graph.edges().stream()
            .map(edge -> new Edge(edge.from(), edge.to(), edge.partitioning()))
            .toList();
    if (plain.equals(graph.edges())) {
      return CompletableFuture.completedFuture(submit);
    }
    JobSpec older =
        submit.spec().withGraph(new JobGraph(graph.operators(), plain, graph.keyGroups()));
    Event withoutDetails = new Event.SubmitJob(submit.requestId(), older, submit.restore());
    // If the job needs a higher level even without that information, the proposal will wait for the
    // level later. Waiting here too would use up the request's time limit.
    if (required(withoutDetails).level() > replica.state().members().format()) {
      return CompletableFuture.completedFuture(submit);
    }
    return open(replica, submit)
        .handle((level, refusal) -> refusal == null ? submit : withoutDetails);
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
