package io.cairn.agent.task;

import io.cairn.api.Operator;
import io.cairn.api.TaskContext;
import io.cairn.api.WakingOperator;
import io.cairn.storage.state.OperatorStateStore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drives an {@link Operator}. */
public final class OperatorTaskCode<T, R> implements RecordCode<T> {
  private final Operator<T, R> operator;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final OperatorOutput<R> output;
  private final long maxAheadMillis;

  /** If it also emits when no record comes. */
  private final @Nullable WakingOperator<T, R> waking;

  /** As below, where somebody looks for himself whether there is something to emit. */
  public OperatorTaskCode(
      Supplier<? extends Operator<T, R>> code,
      TaskContext context,
      OperatorStateStore state,
      OperatorOutput<R> output) {
    this(code, context, state, output, () -> {});
  }

  /**
   * Makes the user code's instance; does not open it.
   *
   * @param wake makes the machine step, if the operator has something to emit; any thread
   */
  public OperatorTaskCode(
      Supplier<? extends Operator<T, R>> code,
      TaskContext context,
      OperatorStateStore state,
      OperatorOutput<R> output,
      Runnable wake) {
    this.operator = code.get();
    this.waking = operator instanceof WakingOperator<T, R> wakes ? wakes : null;
    if (waking != null) {
      waking.wakeBy(wake);
    }
    this.context = context;
    this.maxAheadMillis =
        context instanceof StoreContext ofTask ? ofTask.maxAheadMillis() : Long.MAX_VALUE;
    this.state = state;
    this.output = output;
  }

  @Override
  public void open() throws Exception {
    operator.open(context);
  }

  @Override
  public void record(T record) throws Exception {
    output.begin();
    operator.process(record, output);
    output.end();
  }

  @Override
  public long time(long millis) {
    return waking == null ? millis : waking.time(millis);
  }

  @Override
  public long maxAheadMillis() {
    return maxAheadMillis;
  }

  /** What is ready counts as a timer that is due. */
  @Override
  public long timerAtMillis() {
    return waking != null && waking.isReady() ? 0 : Long.MAX_VALUE;
  }

  @Override
  public void fireTimers(long nowMillis) throws Exception {
    if (waking != null) {
      output.begin();
      waking.work(output);
      output.end();
    }
  }

  @Override
  public int room() {
    return waking == null ? Integer.MAX_VALUE : waking.room();
  }

  @Override
  public void endOfInput() throws Exception {
    output.begin();
    operator.endOfInput(output);
    output.end();
  }

  @Override
  public void prepare(long checkpointId) throws Exception {
    output.check();
    output.begin();
    state.put(OperatorStateNames.USER, operator.snapshot());
    output.end();
  }

  @Override
  public void close() throws Exception {
    operator.close();
  }
}
