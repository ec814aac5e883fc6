package io.cairn.agent.runtime;

import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.OperatorOutput;
import io.cairn.agent.task.SideOutputs;
import io.cairn.agent.task.StepEdge;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.exchange.EdgeWriter;
import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.api.JobPlan;
import io.cairn.api.Partitioning;
import io.cairn.api.Serializer;
import io.cairn.api.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the outputs of one task from the edges that begin at its operator.
 *
 * <p>A step is a stateless function, such as a map or a filter, that runs inside the task on the
 * operator's results. The operator's main output, each side output, and the output of each step are
 * all instances of {@link TaskOutput}. Together they form a tree whose leaves are the edges. The
 * casts are safe because {@link io.cairn.api.JobBuilder} connects only steps and edges of matching
 * types.
 */
final class OutputFactory {
  private final TaskIdentity task;
  private final JobPlan plan;
  private final Receivers receivers;
  private final StepEdge.Owner owner;
  private final SideOutputs sides;
  private final OperatorOutput.Caller caller;
  private final TapPoints tapPoints;
  private @Nullable TaskOutput<?> withWatermarks;
  private @Nullable Step<?, ?> watermarkStep;

  /** Finds the receivers of an edge. */
  interface Receivers {
    /** Returns the channels of the edge with this index, if its receivers are in other chains. */
    Optional<List<OutputPort>> ports(int edge);

    /** Returns the receivers of the edge that are in the task's own chain. */
    <T> List<NeighbourEdge<T>> neighbours(JobPlan.Edge<T> edge);
  }

  OutputFactory(
      TaskIdentity task,
      Receivers receivers,
      StepEdge.Owner owner,
      SideOutputs sides,
      OperatorOutput.Caller caller,
      TapPoints tapPoints) {
    this.task = task;
    this.plan = task.plan();
    this.receivers = receivers;
    this.owner = owner;
    this.sides = sides;
    this.caller = caller;
    this.tapPoints = tapPoints;
  }

  /**
   * Returns the operator's main output, which also leads to its side outputs. Call this method only
   * once.
   */
  <T> TaskOutput<T> create() {
    plan.edges().stream()
        .filter(edge -> edge.from() == task.operator() && !edge.side().isEmpty())
        .map(JobPlan.Edge::side)
        .distinct()
        .forEach(side -> sides.add(side, operatorOutput(side)));
    return operatorOutput("");
  }

  private <T> TaskOutput<T> operatorOutput(String side) {
    TaskOutput<T> output = output(side, null);
    tapPoints.addOutput(task, side, output, owner.timestamp());
    return output;
  }

  /** Returns the output of the step that assigns a source's watermarks, if there is such a step. */
  Optional<TaskOutput<?>> stepWithWatermarks() {
    return Optional.ofNullable(withWatermarks);
  }

  /** Returns the step that assigns a source's watermarks, or null if there is none. */
  @Nullable Step<?, ?> watermarkStep() {
    return watermarkStep;
  }

  /** Returns the output of a step, or that of the operator itself if the step is null. */
  @SuppressWarnings("unchecked")
  private <T> TaskOutput<T> output(String side, @Nullable Step<?, T> step) {
    Optional<Serializer<T>> serializer = Optional.empty();
    List<EdgeWriter<T>> writers = new ArrayList<>();
    List<NeighbourEdge<T>> neighbours = new ArrayList<>();
    Map<Step<T, ?>, Boolean> keepsTimestamps = new LinkedHashMap<>();
    for (int index = 0; index < plan.edges().size(); index++) {
      JobPlan.Edge<T> edge = (JobPlan.Edge<T>) plan.edges().get(index);
      if (edge.from() != task.operator() || !edge.side().equals(side)) {
        continue;
      }
      if (edge.step().orElse(null) == step) {
        serializer = Optional.of(edge.serializer());
        receivers.ports(index).ifPresent(ports -> writers.add(writer(edge, ports)));
        neighbours.addAll(receivers.neighbours(edge));
      }
      boolean inherits =
          edge.step().filter(last -> last.kind() == Step.Kind.ATTACHES_TIMESTAMPS).isPresent();
      for (Step<?, ?> on = edge.step().orElse(null); on != null; on = on.previous().orElse(null)) {
        if (on.previous().orElse(null) == step) {
          keepsTimestamps.merge((Step<T, ?>) on, inherits, Boolean::logicalOr);
        }
      }
    }
    List<StepEdge<T, ?>> steps = new ArrayList<>();
    keepsTimestamps.forEach((next, keeps) -> steps.add(stepEdge(side, next, keeps)));
    return new TaskOutput<>(serializer, writers, neighbours, steps, sides, caller);
  }

  private <T, R> StepEdge<T, R> stepEdge(String side, Step<T, R> step, boolean keepsTimestamps) {
    TaskOutput<R> results = output(side, step);
    if (step.kind() == Step.Kind.ASSIGNS_WATERMARKS) {
      withWatermarks = results;
      watermarkStep = step;
    }
    return new StepEdge<>(step, keepsTimestamps, results, owner);
  }

  private <T> EdgeWriter<T> writer(JobPlan.Edge<T> edge, List<OutputPort> ports) {
    if (edge.isBroadcast()) {
      return EdgeWriter.toAll(ports);
    }
    if (edge.partitioning() == Partitioning.POINTWISE) {
      return EdgeWriter.toOne(ports, task.instance());
    }
    return edge.keyBy()
        .map(keyBy -> EdgeWriter.byKey(ports, new KeyAddress<>(keyBy, plan.keyGroups())))
        .orElseGet(() -> EdgeWriter.inTurn(ports, task.instance()));
  }
}
