package io.cairn.coordinator.replication.node;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the time that passes between two batches of events that the leader appends to the Raft
 * log. Each batch carries this time, and the replicated state adds up these times to decide when
 * timeouts expire. Fractions of a millisecond are carried over to the next batch. The {@link
 * Proposer}'s lock guards this class.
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

  /**
   * Returns the whole milliseconds that have passed since the previous call, plus any time that was
   * given back.
   */
  long take() {
    long passed = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - sinceNanos);
    sinceNanos += TimeUnit.MILLISECONDS.toNanos(passed);
    long total = passed + givenBackMillis;
    givenBackMillis = 0;
    return total;
  }

  /**
   * Gives back the time that was taken for a batch which definitely did not reach the log. The next
   * batch will include this time.
   */
  void giveBack(long millis) {
    givenBackMillis += millis;
  }
}
