package io.cairn.coordinator.replication;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the time that passes between the leader's batches. Each batch records that time in the
 * log. Fractions of a millisecond are carried over to the next batch. The {@link Proposer}'s lock
 * guards this class.
 */
final class ElapsedMeter {
  private final LongSupplier nanoClock;
  private long sinceNanos;
  private long givenBackMillis;

  /** Creates a meter. The clock must be monotonic. */
  ElapsedMeter(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.sinceNanos = nanoClock.getAsLong();
  }

  /** Resets the meter, because time before the leader was ready must not count towards timeouts. */
  void restart() {
    sinceNanos = nanoClock.getAsLong();
    givenBackMillis = 0;
  }

  /** Returns the whole milliseconds since the previous call, and consumes them. */
  long take() {
    long passed = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - sinceNanos);
    sinceNanos += TimeUnit.MILLISECONDS.toNanos(passed);
    long total = passed + givenBackMillis;
    givenBackMillis = 0;
    return total;
  }

  /** Adds back the time of a batch that definitely did not reach the log. */
  void giveBack(long millis) {
    givenBackMillis += millis;
  }
}
