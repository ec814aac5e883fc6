package io.cairn.agent.runtime;

/**
 * Adapts the number of records that a chain processes in one step. Between two steps, the thread
 * reads the clock and its inbox. With steps of 0.5 to 2 ms, that overhead is small, and the chain
 * still reacts quickly.
 */
final class StepPace {
  private static final int MOST = 4_096;
  private static final long SHORT_NANOS = 500_000;
  private static final long LONG_NANOS = 2_000_000;

  private int records = 1;

  int records() {
    return records;
  }

  /** Adapts the number of records to the duration of a step that had more work left. */
  void took(long nanos) {
    if (nanos < SHORT_NANOS) {
      records = Math.min(MOST, 2 * records);
    } else if (nanos > LONG_NANOS) {
      records = (int) Math.max(1, records * LONG_NANOS / nanos);
    }
  }
}
