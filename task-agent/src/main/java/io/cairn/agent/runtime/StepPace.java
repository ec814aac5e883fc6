package io.cairn.agent.runtime;

/**
 * Adapts the number of records that an operator chain processes in one step, which is one iteration
 * of its main loop. Between two steps, the chain's thread reads the clock and its inbox. With steps
 * of 0.5 to 2 ms, that overhead is small, and the chain still reacts quickly.
 */
final class StepPace {
  private static final int MOST = 4_096;
  private static final long SHORT_NANOS = 500_000;
  private static final long LONG_NANOS = 2_000_000;

  private int records = 1;

  int records() {
    return records;
  }

  /**
   * Adapts the number of records to the duration of the last step. Call this method only if that
   * step left work to do.
   */
  void took(long nanos) {
    if (nanos < SHORT_NANOS) {
      records = Math.min(MOST, 2 * records);
    } else if (nanos > LONG_NANOS) {
      records = (int) Math.max(1, records * LONG_NANOS / nanos);
    }
  }
}
