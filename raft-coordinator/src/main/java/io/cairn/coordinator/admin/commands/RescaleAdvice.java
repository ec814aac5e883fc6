package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What to do about a rescale that tears operators apart which feed each other instance by instance.
 * Whoever wrote the job never said so: equal parallelism was enough. The state machine names only
 * the edge, and its words cannot change: replicas of two releases must remember the same answer.
 */
final class RescaleAdvice {
  private RescaleAdvice() {}

  /** Empty where the rescale is refused for something else, if at all. */
  static Optional<String> of(JobGraph graph, Event.RescaleJob event) {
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
              .map(node -> wanted(node, event))
              .distinct()
              .count();
      if (wanted > 1) {
        return Optional.of(advice(together, event.operators().get(named)));
      }
    }
    return Optional.empty();
  }

  private static int wanted(OperatorNode node, Event.RescaleJob event) {
    int others = event.parallelism() == 0 ? node.parallelism() : event.parallelism();
    return event.operators().getOrDefault(node.id(), others);
  }

  /** Whoever has the parallelism of this one, through others too; in the order of the job. */
  private static List<String> together(JobGraph graph, String operator) {
    Set<String> found = graph.inStepWith(List.of(operator));
    return graph.operators().stream().map(OperatorNode::id).filter(found::contains).toList();
  }

  private static String advice(List<String> together, int parallelism) {
    int last = together.size() - 1;
    return String.join(", ", together.subList(0, last))
        + " and "
        + together.get(last)
        + " feed each other instance by instance: rescale them together ("
        + together.stream().map(id -> id + "=" + parallelism).collect(Collectors.joining(", "))
        + "), or write rebalance() between them in the job";
  }
}
