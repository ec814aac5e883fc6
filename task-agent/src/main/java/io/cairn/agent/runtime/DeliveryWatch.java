package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.api.DeliveryProgress;
import io.cairn.process.Daemons;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what waits for a sink's store, from the sink's own account and from how long its calls
 * take. The calls count too, because a store may hang without any error, and because not every sink
 * gives an account.
 *
 * <p>The sink is code of a job, and the thread that looks also renews the agent's lease. So the
 * sink is asked on a thread of its own, and each look uses the answer to the question before. Any
 * thread.
 */
final class DeliveryWatch {
  private static final Logger log = LoggerFactory.getLogger(DeliveryWatch.class);

  /** For the measures that a sink without an account does not have. */
  private static final long UNKNOWN = -1;

  private final Supplier<Optional<DeliveryProgress>> sink;
  private final LongSupplier nanoClock;
  private final ThreadPoolExecutor asking;

  private Account account = Account.NONE;
  private long progressedAt;
  private boolean warned;

  /** What the sink has said; {@code handled} counts the records that wait no more. */
  private record Account(
      String store, long waitingNanos, long waitingBytes, long delivered, long handled) {
    static final Account NONE = new Account("", 0, UNKNOWN, UNKNOWN, 0);

    static Account of(DeliveryProgress told) {
      return new Account(
          OneLine.of(told.store()),
          Math.max(0, told.waitingFor().toNanos()),
          told.waitingBytes(),
          told.deliveredRecords(),
          Math.max(0, told.deliveredRecords()) + told.badRecords());
    }
  }

  /** Has a thread only while somebody looks. */
  DeliveryWatch(String name, Supplier<Optional<DeliveryProgress>> sink, LongSupplier nanoClock) {
    this.sink = sink;
    this.nanoClock = nanoClock;
    this.progressedAt = nanoClock.getAsLong();
    this.asking =
        new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Daemons.named(name + " delivery progress"),
            new ThreadPoolExecutor.DiscardPolicy()); // the last question is still open
  }

  /** A call to the store has succeeded. */
  synchronized void progressed() {
    progressedAt = nanoClock.getAsLong();
  }

  /**
   * How things stand. Never waits for the sink.
   *
   * @param oldestCallNanos the age of the oldest call that has not succeeded; 0 if there is none
   * @param lastError of that call; empty if it has had none
   */
  synchronized TaskHealth.Delivery look(long oldestCallNanos, String lastError) {
    asking.execute(this::ask);
    long waiting = account.waitingNanos() > 0 ? account.waitingNanos() : oldestCallNanos;
    long paused =
        Math.min(Math.max(waiting, oldestCallNanos), nanoClock.getAsLong() - progressedAt);
    return new TaskHealth.Delivery(
        account.store(),
        Math.max(waiting, paused),
        paused,
        account.waitingBytes(),
        account.delivered(),
        lastError);
  }

  private void ask() {
    try {
      heard(sink.get().map(Account::of).orElse(Account.NONE));
    } catch (Throwable e) { // the job's code may throw anything; its calls are still timed
      heard(Account.NONE);
      if (firstFailure()) {
        log.warn("a sink cannot say what waits for its store: {}", OneLine.of(e));
      }
    }
  }

  private synchronized void heard(Account now) {
    if (now.handled() > account.handled()) {
      progressed();
    }
    account = now;
  }

  private synchronized boolean firstFailure() {
    boolean first = !warned;
    warned = true;
    return first;
  }

  /** Asks no more. */
  void close() {
    asking.shutdownNow();
  }
}
