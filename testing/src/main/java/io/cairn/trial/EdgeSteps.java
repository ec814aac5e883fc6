package io.cairn.trial;

import io.cairn.api.BadRecordException;
import io.cairn.api.DeadLetter;
import io.cairn.api.JobPlan;
import io.cairn.api.Output;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.Serializer;
import io.cairn.api.SideOutput;
import io.cairn.api.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * The stateless steps, such as {@code map} and {@code filter}, that lie on one edge of the job
 * graph. The steps that Cairn adds for watermarks, timestamps and dead letters are left out.
 *
 * @param steps the steps in the order in which a record passes through them
 * @param received the serializer of the records that the last step emits
 */
record EdgeSteps(List<Step<?, ?>> steps, Serializer<?> received) {

  /**
   * If an edge carries {@link io.cairn.api.Timestamped} records, the schema of its serializer
   * begins with this text.
   */
  private static final String TIMESTAMPED = "timestamped(";

  static EdgeSteps of(JobPlan.Edge<?> edge) {
    if (edge.side().equals(DeadLetter.OUTPUT.id())) {
      return new EdgeSteps(List.of(), edge.serializer());
    }
    Step<?, ?> last = edge.step().orElse(null);
    Serializer<?> received = edge.serializer();
    if (last != null && received.schema().startsWith(TIMESTAMPED)) {
      received = last.inputSerializer();
      last = last.previous().orElse(null);
    }
    List<Step<?, ?>> steps = new ArrayList<>();
    for (Step<?, ?> step = last; step != null; step = step.previous().orElse(null)) {
      if (step.kind() != Step.Kind.ASSIGNS_WATERMARKS) {
        steps.add(0, step);
      }
    }
    return new EdgeSteps(steps, received);
  }

  /** Returns the serializer of the records that the operator at the start of the edge emits. */
  Serializer<?> emitted() {
    return serializerBefore(0);
  }

  private Serializer<?> serializerBefore(int step) {
    return step < steps.size() ? steps.get(step).inputSerializer() : received;
  }

  /** Runs the step with the given index on some records, and returns its results. */
  @SuppressWarnings("unchecked") // the records are those that the step reads in the job
  Results run(int step, List<Sample> records) throws Exception {
    Step.Code<Object, Object> code = (Step.Code<Object, Object>) steps.get(step).code();
    Results results = new Results(serializerBefore(step + 1));
    for (Sample sample : records) {
      try {
        code.apply(sample.record(), new RecordTimestamp(), results);
      } catch (BadRecordException e) {
        results.reject(sample, String.valueOf(e.getMessage()));
      }
    }
    return results;
  }

  /** Collects what a step emits. */
  static final class Results implements Output<Object> {
    private final Serializer<?> serializer;
    private final List<Sample> passedOn = new ArrayList<>();
    private final List<Sample> all = new ArrayList<>();

    private Results(Serializer<?> serializer) {
      this.serializer = serializer;
    }

    @Override
    public void emit(Object record) {
      Sample sample = Sample.of(record, serializer);
      passedOn.add(sample);
      all.add(sample);
    }

    @Override
    public <S> void emit(SideOutput<S> side, S record) {
      all.add(Sample.of(record, side.serializer()));
    }

    @Override
    public void reject(Object record, String reason) {
      all.add(Sample.of("rejected: " + reason));
    }

    /** Returns the records that the next step reads. */
    List<Sample> passedOn() {
      return passedOn;
    }

    /** Returns all results in their order, including side outputs and rejections. */
    List<Sample> all() {
      return all;
    }
  }
}
