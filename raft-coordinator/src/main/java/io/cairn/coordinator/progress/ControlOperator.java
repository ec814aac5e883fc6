package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;

/**
 * Distinguishes the control operator, which Cairn adds to a Flink job, from the operators that
 * process the job's records. The control operator is the only source in the job's graph, because
 * checkpoints begin there, and it has an edge to every other operator. But it emits no records. The
 * job's input is read by the <em>hosted sources</em>, which are the operators whose only input
 * comes from the control operator.
 *
 * <p>This distinction affects only what people are shown. This class has no side effects.
 */
public final class ControlOperator {
  private static final String ID = "flink-control";

  private ControlOperator() {}

  /** Returns whether the job has a control operator. */
  static boolean isIn(JobGraph graph) {
    return is(graph.operators().get(0));
  }

  /** Returns whether this is the control operator. */
  static boolean is(OperatorNode operator) {
    return operator.kind() == OperatorNode.Kind.SOURCE && operator.id().equals(ID);
  }

  /** Returns whether the operator is a hosted source. */
  public static boolean isHostedSource(JobGraph graph, OperatorNode operator) {
    return isIn(graph)
        && !is(operator)
        && graph.edges().stream()
            .allMatch(edge -> !edge.to().equals(operator.id()) || edge.from().equals(ID));
  }
}
