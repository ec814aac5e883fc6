package io.cairn.trial;

import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorKind;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.SideOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps sample records from one run of a job, so that {@link Suspects} can replay them. For each
 * operator, it keeps the first records that the operator has read. If stateless steps such as
 * {@code map} follow the operator, it also keeps the first records that the operator has emitted to
 * them. This class is thread-safe.
 */
final class Samples {
  /**
   * The maximum number of records kept for each input and output. This many records reveal most
   * mistakes, and fit into any heap.
   */
  private static final int MOST = 2_000;

  private final Map<String, Buffer> inputs = new HashMap<>();
  private final Map<Port, Buffer> outputs = new HashMap<>();

  /**
   * A sampled record together with its timestamp. The timestamp is meaningful only if the operator
   * that read the record uses timestamps.
   */
  record Timed(Sample sample, long timestampMillis) {}

  /**
   * An output of an operator. {@code side} is the id of a side output, or the empty string for the
   * main output.
   */
  private record Port(String operator, String side) {}

  private static final class Buffer {
    private final @Nullable Serializer<?> serializer;
    private final List<Timed> records = new ArrayList<>();

    Buffer(@Nullable Serializer<?> serializer) {
      this.serializer = serializer;
    }

    synchronized void add(Object record, long timestampMillis) {
      if (records.size() < MOST) {
        records.add(new Timed(Sample.of(record, serializer), timestampMillis));
      }
    }

    synchronized List<Timed> records() {
      return List.copyOf(records);
    }
  }

  private Samples() {}

  /** Returns an instance that keeps no records. */
  static Samples none() {
    return new Samples();
  }

  /** Returns an instance that keeps the records of all operators of a job. */
  static Samples of(JobDefinition job) {
    Samples samples = new Samples();
    JobPlan plan = job.plan();
    for (JobPlan.Edge<?> edge : plan.edges()) {
      EdgeSteps steps = EdgeSteps.of(edge);
      JobPlan.Node receiver = plan.nodes().get(edge.to());
      if (receiver.kind() != OperatorKind.SINK) {
        // An operator with two inputs gets its records in a wrapper that has no serializer.
        boolean twoInputs =
            plan.edges().stream().anyMatch(any -> any.to() == edge.to() && any.entry().input() > 0);
        samples.inputs.put(receiver.id(), new Buffer(twoInputs ? null : steps.received()));
      }
      if (!steps.steps().isEmpty()) {
        Port port = new Port(plan.nodes().get(edge.from()).id(), edge.side());
        samples.outputs.put(port, new Buffer(steps.emitted()));
      }
    }
    return samples;
  }

  /** Keeps a record that an operator is about to process. */
  void addInput(String operator, Object record, long timestampMillis) {
    Buffer buffer = inputs.get(operator);
    if (buffer != null) {
      buffer.add(record, timestampMillis);
    }
  }

  /** Returns an output that keeps what an operator emits, and passes it on to {@code out}. */
  <R> Output<R> sampling(String operator, Output<R> out) {
    if (outputs.isEmpty()) {
      return out;
    }
    return new Output<>() {
      @Override
      public void emit(R record) throws Exception {
        addOutput(new Port(operator, ""), record);
        out.emit(record);
      }

      @Override
      public <S> void emit(SideOutput<S> side, S record) throws Exception {
        addOutput(new Port(operator, side.id()), record);
        out.emit(side, record);
      }

      @Override
      public boolean takesMore() {
        return out.takesMore();
      }
    };
  }

  private void addOutput(Port port, @Nullable Object record) {
    Buffer buffer = outputs.get(port);
    if (buffer != null && record != null) { // a null record is left for the runtime to report
      buffer.add(record, Long.MIN_VALUE);
    }
  }

  /** Returns the records that an operator has read, in their order. */
  List<Timed> inputOf(String operator) {
    return recordsIn(inputs.get(operator));
  }

  /**
   * Returns the sampled records of one output of an operator. Records are sampled only if stateless
   * steps follow that output.
   */
  List<Sample> outputOf(String operator, String side) {
    return recordsIn(outputs.get(new Port(operator, side))).stream().map(Timed::sample).toList();
  }

  private static List<Timed> recordsIn(@Nullable Buffer buffer) {
    return buffer == null ? List.of() : buffer.records();
  }
}
