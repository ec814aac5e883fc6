package io.cairn.agent.code;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.api.Partitioning;
import io.cairn.protocol.v1.Edge;
import io.cairn.protocol.v1.JobGraph;
import io.cairn.protocol.v1.OperatorNode;
import java.util.List;
import java.util.Optional;

/**
 * Compares the graph that a job's code defines on this agent with the graph that was submitted. It
 * ignores the parallelism, because the job may have been rescaled. This class has no side effects.
 */
final class GraphComparison {

  private GraphComparison() {}

  /**
   * Describes the first difference in human-readable form, or returns an empty result if the graphs
   * are equal.
   */
  static Optional<String> difference(JobGraph submitted, JobPlan defined) {
    if (submitted.getKeyGroups() != defined.keyGroups()) {
      return differ("key groups", submitted.getKeyGroups(), defined.keyGroups());
    }
    List<String> theirs = submitted.getOperatorsList().stream().map(o -> describe(o)).toList();
    List<String> ours = defined.nodes().stream().map(n -> n.id() + ":" + n.kind()).toList();
    if (!theirs.equals(ours)) {
      return differ("operators", theirs, ours);
    }
    List<String> theirEdges = submitted.getEdgesList().stream().map(e -> describe(e)).toList();
    List<String> ourEdges = defined.edges().stream().map(w -> describe(defined, w)).toList();
    return theirEdges.equals(ourEdges) ? Optional.empty() : differ("edges", theirEdges, ourEdges);
  }

  private static Optional<String> differ(String what, Object submitted, Object defined) {
    return Optional.of(what + " submitted " + submitted + ", defined here " + defined);
  }

  private static String describe(OperatorNode node) {
    String kind =
        switch (node.getKind()) {
          case OPERATOR_KIND_SOURCE -> OperatorKind.SOURCE.name();
          case OPERATOR_KIND_TRANSFORM -> OperatorKind.TRANSFORM.name();
          case OPERATOR_KIND_SINK -> OperatorKind.SINK.name();
          default -> node.getKind().name();
        };
    return node.getId() + ":" + kind;
  }

  private static String describe(Edge edge) {
    String partitioning =
        switch (edge.getPartitioning()) {
          case PARTITIONING_FORWARD -> Partitioning.FORWARD.name();
          case PARTITIONING_HASH -> Partitioning.HASH.name();
          case PARTITIONING_REBALANCE -> Partitioning.REBALANCE.name();
          default -> edge.getPartitioning().name();
        };
    return edge.getFrom() + "-" + partitioning + "->" + edge.getTo();
  }

  private static String describe(JobPlan plan, JobPlan.Edge<?> edge) {
    String from = plan.nodes().get(edge.from()).id();
    return from + "-" + edge.coordinatorPartitioning() + "->" + plan.nodes().get(edge.to()).id();
  }
}
