package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains why a rescale was refused, if the reason is a forward edge. Operators that a forward
 * edge connects must keep the same parallelism. The job's author may not know of that edge, because
 * it is created implicitly between operators of equal parallelism.
 *
 * <p>The error message from the replicated state machine names only the edge. That message cannot
 * be improved, because it is part of the replicated state and must be the same in all releases.
 */
final class RescaleAdvice {
  private RescaleAdvice() {}

  /** Returns the advice, or an empty result if the rescale does not have this problem. */
  static Optional<String> of(JobGraph graph, JobEvent.RescaleJob event) {
    Set<String> fixed = graph.fixedOperators();
    for (String named : event.operators().keySet()) {
      if (graph.operator(named) == null || fixed.contains(named)) {
        return Optional.empty();
      }
    }
    for (String named : event.operators().keySet()) {
      List<String> together = together(graph, named);
      long wanted =
          graph.operators().stream()
              .filter(node -> together.contains(node.id()))
              .map(node -> event.parallelismOf(node, fixed))
              .distinct()
              .count();
      if (wanted > 1) {
        return Optional.of(advice(together, event.operators().get(named)));
      }
    }
    return Optional.empty();
  }

  /** Returns this operator and all operators that forward edges connect to it, in graph order. */
  private static List<String> together(JobGraph graph, String operator) {
    Set<String> found = graph.inStepWith(List.of(operator));
    return graph.operators().stream().map(OperatorNode::id).filter(found::contains).toList();
  }

  private static String advice(List<String> together, int parallelism) {
    int last = together.size() - 1;
    return String.join(", ", together.subList(0, last))
        + " and "
        + together.get(last)
        + " are connected by forward edges: rescale them together ("
        + together.stream().map(id -> id + "=" + parallelism).collect(Collectors.joining(", "))
        + "), or write rebalance() between them in the job";
  }
}
