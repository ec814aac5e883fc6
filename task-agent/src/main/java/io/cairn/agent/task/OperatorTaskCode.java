package io.cairn.agent.task;

import io.cairn.api.Operator;
import io.cairn.api.TaskContext;
import io.cairn.api.WakingOperator;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs an {@link Operator}, which has no keyed state, in a task. */
public final class OperatorTaskCode<T, R> implements RecordCode<T> {
  private final Operator<T, R> operator;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final OperatorOutput<R> output;
  private final long maxAheadMillis;

  /**
   * The same object as {@link #operator} if the operator can emit without new input, as an async
   * operator does. Otherwise null.
   */
  private final @Nullable WakingOperator<T, R> waking;

  /** Creates the operator without a wake-up callback. The caller must poll for pending output. */
  public OperatorTaskCode(
      Supplier<? extends Operator<T, R>> code,
      TaskContext context,
      OperatorStateStore state,
      OperatorOutput<R> output) {
    this(code, context, state, output, () -> {});
  }

  /**
   * Creates the operator, but does not open it.
   *
   * @param wake wakes the task's thread; the operator calls this callback, from any thread, when it
   *     has something to emit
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
        context instanceof StoreContext ofTask
            ? ofTask.upstream().maxAheadMillis()
            : Long.MAX_VALUE;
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

  /**
   * Returns 0 if the operator has results ready. The caller treats that as a timer that is due, and
   * calls {@link #fireTimers}, which emits the results.
   */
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
  public void finishIfAmong(Set<String> operators) throws Exception {
    if (waking != null && operators.contains(context.operatorId())) {
      output.begin();
      waking.finish(output);
      output.end();
    }
  }

  @Override
  public int room() {
    return waking == null ? Integer.MAX_VALUE : waking.room();
  }

  @Override
  public double callShare() {
    return waking == null ? 0 : waking.callShare();
  }

  @Override
  public boolean hasOrderedCalls() {
    return waking != null && waking.keepsOrder() && waking.callShare() > 0;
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
