package io.cairn.api;

import java.time.Duration;

/**
 * The metrics that a job's own code defines. The agent serves them at {@code /metrics} as {@code
 * cairn_user_NAME}, with the labels {@code job_id} and {@code task}, for as long as the task runs.
 * They start from zero after each restart, so values that must not be lost belong in state or in
 * the output.
 *
 * <pre>{@code
 * refunds = context.metrics().counter("refunds");   // in open
 * refunds.increment();                              // in process
 * }</pre>
 *
 * <p>Get a metric in {@code open} and keep it. An update takes a few nanoseconds, and any thread
 * may make it. The same name always gives the same metric. A name matches {@code
 * [a-z][a-z0-9_]{0,63}}, and a task may have at most {@value #MOST} metrics.
 */
public interface TaskMetrics {
  /** The maximum number of metrics that a task may have. */
  int MOST = 100;

  /** Returns a counter. It is served with the suffix {@code _total}. */
  Counter counter(String name);

  /** Returns a gauge. */
  Gauge gauge(String name);

  /** Returns a timer. It is served with the suffix {@code _seconds}. */
  Timer timer(String name);

  /** A count that only grows. */
  interface Counter {
    void add(long more);

    default void increment() {
      add(1);
    }
  }

  /** A current value, which may go up and down. */
  interface Gauge {
    void set(double value);
  }

  /** Records how often something was done and how long it took. */
  interface Timer {
    void recordNanos(long nanos);

    default void record(Duration took) {
      recordNanos(took.toNanos());
    }
  }

  /** Returns metrics that discard all updates, for code that runs without an agent. */
  static TaskMetrics unseen() {
    return new TaskMetrics() {
      @Override
      public Counter counter(String name) {
        return more -> {};
      }

      @Override
      public Gauge gauge(String name) {
        return value -> {};
      }

      @Override
      public Timer timer(String name) {
        return nanos -> {};
      }
    };
  }
}
