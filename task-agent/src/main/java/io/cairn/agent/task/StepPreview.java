package io.cairn.agent.task;

import io.cairn.api.Output;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.SideOutput;
import io.cairn.api.Step;
import java.util.ArrayList;
import java.util.List;

/** Computes what stateless steps would make of a source's record, without passing anything on. */
final class StepPreview<R> implements Output<R> {
  private final List<R> results = new ArrayList<>();

  private StepPreview() {}

  /** Returns the results of a step, after the record has gone through the steps before it. */
  @SuppressWarnings("unchecked") // The first step reads the source's records.
  static <T, R> List<R> resultsOf(Step<T, R> step, Object record) throws Exception {
    List<T> input =
        step.previous().isPresent()
            ? resultsOf(step.previous().get(), record)
            : List.of((T) record);
    StepPreview<R> preview = new StepPreview<>();
    for (T one : input) {
      step.code().apply(one, new RecordTimestamp(), preview);
    }
    return preview.results;
  }

  @Override
  public void emit(R record) {
    results.add(record);
  }

  @Override
  public <S> void emit(SideOutput<S> side, S record) {}
}
