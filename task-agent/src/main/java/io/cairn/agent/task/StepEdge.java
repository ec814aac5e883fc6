package io.cairn.agent.task;

import io.cairn.agent.task.exchange.RecordCopier;
import io.cairn.api.BadRecordException;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.RecordTimestamp;
import io.cairn.api.SideOutput;
import io.cairn.api.Step;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs one stateless {@link Step}, such as a {@code map}, on the records of a {@link TaskOutput},
 * and passes the results to the step's own {@code TaskOutput}. Only the task's thread may use this
 * class.
 *
 * @param <T> the type of the records that the step reads
 * @param <R> the type of the records that the step emits
 */
public final class StepEdge<T, R> implements Output<R> {
  private final Step.Code<T, R> code;
  private final @Nullable RecordCopier<T> copier;
  private final @Nullable ToLongFunction<? super T> timestampOf;
  private final TaskOutput<R> results;
  private final Owner owner;

  /** The step that reads the results, if nothing else does. It is then called directly. */
  private final @Nullable StepEdge<R, ?> next;

  /**
   * The task that runs the step.
   *
   * @param task the task's number in the job
   */
  public record Owner(
      int task, Chain chain, RecordTimestamp timestamp, boolean recordsNeverChange) {}

  /**
   * Connects a step to the output for its results.
   *
   * @param keepsTimestamps whether a later step needs the timestamps that the results inherit
   */
  public StepEdge(Step<T, R> step, boolean keepsTimestamps, TaskOutput<R> results, Owner owner) {
    boolean transforms = step.kind() == Step.Kind.TRANSFORMS;
    this.code = step.code();
    this.copier =
        transforms ? new RecordCopier<>(step.inputSerializer(), owner.recordsNeverChange()) : null;
    this.timestampOf = transforms && keepsTimestamps ? step.inputTimestamp().orElse(null) : null;
    this.results = results;
    this.owner = owner;
    // The output behind a step that assigns watermarks must see each record's timestamp.
    this.next = step.kind() == Step.Kind.ASSIGNS_WATERMARKS ? null : results.onlyStep();
  }

  /**
   * Runs the step. A {@link BadRecordException} sends the record to the dead-letter output.
   * Anything else that the step throws fails the task, even if the emitting code catches it.
   */
  void accept(T record) throws TaskException {
    try {
      try {
        apply(copier == null ? record : copier.copy(record));
      } catch (BadRecordException e) {
        String reason = String.valueOf(e.getMessage());
        emit(
            DeadLetter.OUTPUT,
            DeadLetter.of(DeadLetter.Kind.BROKEN, "", String.valueOf(record), reason));
      }
    } catch (Throwable e) { // User code may throw any Throwable.
      throw owner.chain().blame().of(owner.task(), e);
    }
  }

  private void apply(T record) throws Exception {
    RecordTimestamp timestamp = owner.timestamp();
    if (timestampOf == null) {
      code.apply(record, timestamp, this);
      return;
    }
    long ofOperator = timestamp.get();
    timestamp.set(timestampOf.applyAsLong(record));
    try {
      code.apply(record, timestamp, this);
    } finally {
      timestamp.set(ofOperator); // The operator's other edges may need the original timestamp.
    }
  }

  @Override
  public void emit(R record) throws Exception {
    if (next != null) {
      next.accept(record);
    } else {
      results.pass(record);
    }
  }

  @Override
  public <S> void emit(SideOutput<S> side, S record) throws Exception {
    results.pass(side, record);
  }

  TaskOutput<R> results() {
    return results;
  }
}
