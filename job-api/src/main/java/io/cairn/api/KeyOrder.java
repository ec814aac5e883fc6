package io.cairn.api;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the edges of a job so that the records of each key reach a {@link KeyedOutput} in order.
 * A keyed output is a sink in which a newer record replaces an older one with the same key, such as
 * a table that is written by upsert.
 *
 * <p>With round robin, two records of a key can take different paths, and the older one may arrive
 * last. So the edge into such a sink is partitioned by the sink's key. Further upstream that key is
 * not known, because operators may change the records. On those upstream edges, each task sends all
 * its records to one fixed task instead. This applies as far back as the nearest {@code keyBy} or
 * source.
 *
 * <p>Forward edges already keep the order. If the job calls {@code rebalance()} for one of the
 * upstream edges, that edge is left unchanged, because the job has chosen speed over order.
 */
final class KeyOrder {
  private KeyOrder() {}

  /**
   * Replaces the round robin edges that could reorder the records of a key.
   *
   * @param byDefault the indexes of the edges for which the job has not chosen a partitioning
   */
  static List<JobPlan.Edge<?>> keptIn(
      List<JobPlan.Node> nodes,
      List<JobPlan.Edge<?>> edges,
      Set<Integer> byDefault,
      int keyGroups) {
    List<JobPlan.Edge<?>> kept = new ArrayList<>(edges);
    Set<Integer> ordered = new HashSet<>();
    // An operator's inputs are defined before its outputs, so one backward pass finds all edges
    // that must keep the order.
    for (int index = edges.size() - 1; index >= 0; index--) {
      JobPlan.Edge<?> edge = edges.get(index);
      JobPlan.Node receiver = nodes.get(edge.to());
      Optional<KeyBy<?, ?>> key = outputKey(receiver);
      boolean roundRobin = edge.partitioning() == Partitioning.REBALANCE;
      if (key.isPresent() && roundRobin && receiver.parallelism() <= keyGroups) {
        kept.set(index, partitioned(edge, Partitioning.HASH, key));
      } else if (key.isEmpty() && !ordered.contains(edge.to())) {
        continue;
      } else if (roundRobin && (key.isPresent() || byDefault.contains(index))) {
        kept.set(index, partitioned(edge, Partitioning.POINTWISE, Optional.empty()));
      } else if (edge.partitioning() != Partitioning.FORWARD) {
        continue;
      }
      ordered.add(edge.from());
    }
    return kept;
  }

  /**
   * Returns whether a checkpoint must hold no unprocessed records of an operator.
   *
   * <p>At another parallelism, the newer records of a key take another path to the sink. A restored
   * record stays ahead of them only if it goes to the task that they will pass. That task is known
   * only behind a {@code keyBy}. Not even the key of a sink tells it, because the edge into the
   * sink becomes a forward edge at an equal parallelism.
   */
  static boolean needsAlignedInput(JobPlan plan, int node) {
    Set<Integer> ordered = new HashSet<>();
    for (int index = plan.edges().size() - 1; index >= 0; index--) {
      JobPlan.Edge<?> edge = plan.edges().get(index);
      JobPlan.Node receiver = plan.nodes().get(edge.to());
      boolean isOutput = outputKey(receiver).isPresent();
      boolean scatters =
          edge.partitioning() == Partitioning.REBALANCE && receiver.parallelism() > 1;
      if ((isOutput || ordered.contains(edge.to())) && !scatters && !edge.isBroadcast()) {
        if (edge.to() == node && (isOutput || edge.keyBy().isEmpty())) {
          return true;
        }
        ordered.add(edge.from());
      }
    }
    return false;
  }

  private static Optional<KeyBy<?, ?>> outputKey(JobPlan.Node node) {
    return node.code() instanceof OperatorCode.OfSink<?> sink
            && sink.code() instanceof KeyedOutput<?> output
        ? output.outputKey().map(key -> key)
        : Optional.empty();
  }

  // The cast is safe: a sink's key selector takes the type of record that the sink receives.
  @SuppressWarnings("unchecked")
  private static <T> JobPlan.Edge<T> partitioned(
      JobPlan.Edge<T> edge, Partitioning partitioning, Optional<KeyBy<?, ?>> key) {
    return new JobPlan.Edge<>(
        edge.from(),
        edge.to(),
        partitioning,
        edge.serializer(),
        key.map(by -> (KeyBy<T, ?>) by),
        edge.side(),
        edge.isChained(),
        edge.entry(),
        edge.step(),
        edge.timestamp());
  }
}
