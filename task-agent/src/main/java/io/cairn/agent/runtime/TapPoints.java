package io.cairn.agent.runtime;

import io.cairn.agent.task.TapPoint;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskOutput;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.Serializer;
import io.cairn.api.Step;
import io.cairn.api.bare.BareTap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The places at which the records of one operator chain can be tapped. The chain's thread adds them
 * while it builds the chain. After that, one other thread may call {@link #all}.
 *
 * <p>The casts are safe because {@link io.cairn.api.JobBuilder} connects only steps and edges of
 * matching types.
 */
final class TapPoints {
  private final List<TapPoint<?>> points = new ArrayList<>();
  private Supplier<List<TapPoint<Object>>> ofBareOperator = List::of;

  /** Returns the points. The same place is always the same object. */
  List<TapPoint<?>> all() {
    if (points.isEmpty()) {
      points.addAll(ofBareOperator.get());
    }
    return List.copyOf(points);
  }

  /** Adds an operator's output, whose point lies before the steps that follow the operator. */
  @SuppressWarnings("unchecked")
  <T> void addOutput(
      TaskIdentity task, String side, TaskOutput<T> output, RecordTimestamp current) {
    OperatorKind kind = task.node().kind();
    if (kind == OperatorKind.SINK) {
      return;
    }
    Optional<Serializer<T>> serializer =
        task.plan().edges().stream()
            .filter(edge -> edge.from() == task.operator() && edge.side().equals(side))
            .findFirst()
            .map(edge -> (Serializer<T>) serializerBeforeSteps(edge));
    LongSupplier timestamp =
        kind == OperatorKind.SOURCE ? output::watchedTimestamp : inherited(task, current);
    points.add(new TapPoint<>(task, side, serializer, timestamp, output));
  }

  /** Adds the input of a sink. */
  @SuppressWarnings("unchecked")
  <T> void addSink(TaskIdentity task, TapPoint.Watched<T> sink, RecordTimestamp current) {
    Optional<Serializer<T>> serializer =
        inputs(task).stream()
            .filter(edge -> edge.entry().isPlain())
            .findFirst()
            .map(edge -> (Serializer<T>) edge.serializer());
    points.add(new TapPoint<>(task, "", serializer, inherited(task, current), sink));
  }

  /** Adds the outputs of a bare operator, which may name them only after it has opened. */
  void addBare(TaskIdentity task, BareMachine machine) {
    ofBareOperator =
        () -> machine.operator().taps().map(taps -> ofBare(task, taps)).orElse(List.of());
  }

  private static List<TapPoint<Object>> ofBare(TaskIdentity task, List<BareTap> taps) {
    List<TapPoint<Object>> points = new ArrayList<>();
    for (BareTap tap : taps) {
      points.add(
          new TapPoint<>(
              task, tap.sideOutput(), Optional.empty(), tap::timestampMillis, tap::watch));
    }
    return points.isEmpty() ? List.of(TapPoint.unavailable(task)) : points;
  }

  private static Serializer<?> serializerBeforeSteps(JobPlan.Edge<?> edge) {
    Serializer<?> serializer = edge.serializer();
    for (Step<?, ?> on = edge.step().orElse(null); on != null; on = on.previous().orElse(null)) {
      serializer = on.inputSerializer();
    }
    return serializer;
  }

  /** The task's current timestamp is up to date only if every input sets it for each record. */
  private static LongSupplier inherited(TaskIdentity task, RecordTimestamp current) {
    return inputs(task).stream().allMatch(edge -> edge.timestamp().isPresent())
        ? current::get
        : () -> Long.MIN_VALUE;
  }

  private static List<JobPlan.Edge<?>> inputs(TaskIdentity task) {
    return task.plan().edges().stream().filter(edge -> edge.to() == task.operator()).toList();
  }
}
