package io.cairn.trial;

import io.cairn.api.DeadLetter;
import io.cairn.api.JobPlan;
import io.cairn.api.Serializer;
import java.util.HashMap;
import java.util.Map;

/**
 * An output of an operator.
 *
 * @param side the id of a side output, or the empty string for the main output
 */
record Port(String operator, String side) {

  /** Returns the output at which an edge begins. */
  static Port of(JobPlan plan, JobPlan.Edge<?> edge) {
    return new Port(plan.nodes().get(edge.from()).id(), edge.side());
  }

  /** Returns the serializer of each output that something reads. */
  static Map<Port, Serializer<?>> serializers(JobPlan plan) {
    Map<Port, Serializer<?>> all = new HashMap<>();
    plan.edges().forEach(edge -> all.put(of(plan, edge), EdgeSteps.of(edge).emitted()));
    return all;
  }

  boolean isOfDeadLetters() {
    return side.equals(DeadLetter.OUTPUT.id());
  }
}
