package io.cairn.flink.adapter.task;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.async.AsyncWaitOperator;
import org.apache.flink.streaming.api.operators.async.queue.StreamElementQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the load of the asynchronous operators in one chain, so that they count as busy in the
 * same way as Cairn's own. Only the task's thread may use this class, except for {@link
 * #waitNanos}.
 *
 * <p>Below its capacity, such an operator returns to the task, which then waits for input. {@link
 * #share} says how much of that wait is busy. At its capacity, the operator waits in the mailbox.
 * The task sees that as work, and {@link #waitNanos} keeps it from being taken for a stall.
 */
final class OpenCalls {
  private static final Logger log = LoggerFactory.getLogger(OpenCalls.class);

  /** SQL's operator for lookups in key order. It is given by name, because a job may lack SQL. */
  private static final String KEY_ORDERED =
      "org.apache.flink.table.runtime.operators.TableKeyedAsyncWaitOperator";

  private final List<Caller> callers = new ArrayList<>();

  // These fields are guarded by this object.
  private boolean waiting;
  private long waitsSinceNanos;
  private long waitedNanos;

  /**
   * An asynchronous operator.
   *
   * @param priority the priority with which it takes mail, which is its place in the chain
   */
  private record Caller(IntSupplier open, int capacity, boolean hasTimeout, int priority) {}

  /** Includes an operator of the chain if it is asynchronous. The operator must be set up. */
  void watch(StreamOperator<?> operator) {
    try {
      if (operator.getClass() == AsyncWaitOperator.class) {
        add(operator, ((StreamElementQueue<?>) field(operator, "queue"))::size);
      } else if (operator.getClass().getName().equals(KEY_ORDERED)) {
        add(operator, ((AtomicInteger) field(operator, "totalInflightNum"))::get);
      }
    } catch (ReflectiveOperationException | ClassCastException e) {
      log.warn(
          "{} counts as busy only at its capacity, because this version of Flink hides its calls",
          operator.getClass().getSimpleName(),
          e);
    }
  }

  private void add(StreamOperator<?> operator, IntSupplier open)
      throws ReflectiveOperationException {
    callers.add(
        new Caller(
            open,
            (Integer) field(operator, "capacity"),
            (Long) field(operator, "timeout") > 0,
            ((AbstractStreamOperator<?>) operator).getOperatorConfig().getChainIndex()));
  }

  /** Reads a field that has neither an accessor nor a metric. */
  private static Object field(Object operator, String name) throws ReflectiveOperationException {
    Field field = operator.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(operator);
  }

  /** Returns the highest share of its capacity that an operator uses, from 0 to 1. */
  double share() {
    double most = 0;
    for (Caller caller : callers) {
      most = Math.max(most, (double) caller.open().getAsInt() / caller.capacity());
    }
    return Math.min(1, most);
  }

  /**
   * Notes that an operator begins to wait for mail of this priority. The wait is measured only if
   * it is for calls that have a timeout. Any other wait may never end, and can be a stall.
   */
  synchronized void beginWait(int priority) {
    for (Caller caller : callers) {
      if (caller.priority() == priority && caller.hasTimeout() && caller.open().getAsInt() > 0) {
        waiting = true;
        waitsSinceNanos = System.nanoTime();
      }
    }
  }

  synchronized void endWait() {
    waitedNanos = waitNanos();
    waiting = false;
  }

  /** Returns the total time of the measured waits, including the current one. */
  synchronized long waitNanos() {
    return waitedNanos + (waiting ? System.nanoTime() - waitsSinceNanos : 0);
  }
}
