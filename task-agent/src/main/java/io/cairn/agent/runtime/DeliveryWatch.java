package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.api.DeliveryProgress;
import io.cairn.process.threads.Daemons;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how much of a sink's output is waiting to be written to the store, and how long it has
 * waited. The store is the external system that the sink writes to. It uses the sink's own progress
 * report and the age of the sink's pending calls to the store. The age is needed because a store
 * may hang without any error, and because not every sink reports its progress.
 *
 * <p>The thread that calls {@link #look} also keeps the agent's session with the coordinators
 * alive, so it must not run the job's code. The sink is therefore asked for its progress on a
 * separate thread, and each call of {@link #look} uses the answer to the previous request. This
 * class is thread-safe.
 */
final class DeliveryWatch {
  private static final Logger log = LoggerFactory.getLogger(DeliveryWatch.class);

  /** Stands for a number that the sink does not report. */
  private static final long UNKNOWN = -1;

  private final Supplier<Optional<DeliveryProgress>> sink;
  private final LongSupplier nanoClock;
  private final ThreadPoolExecutor asking;

  private Progress progress = Progress.NONE;
  private long progressedAt;
  private boolean warned;

  /** The sink's last report. {@code handled} counts the records that were delivered or refused. */
  private record Progress(
      String store, long waitingNanos, long waitingBytes, long delivered, long handled) {
    static final Progress NONE = new Progress("", 0, UNKNOWN, UNKNOWN, 0);

    static Progress of(DeliveryProgress reported) {
      return new Progress(
          OneLine.of(reported.store()),
          Math.max(0, reported.waitingFor().toNanos()),
          reported.waitingBytes(),
          reported.deliveredRecords(),
          Math.max(0, reported.deliveredRecords()) + reported.badRecords());
    }
  }

  /**
   * Creates a watch. The thread that asks the sink exists only while {@link #look} is being called
   * regularly.
   */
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
            // drops a request while the previous one is still running
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Notes that a call to the store has succeeded. */
  synchronized void progressed() {
    progressedAt = nanoClock.getAsLong();
  }

  /**
   * Returns the current state of the delivery. This method never waits for the sink.
   *
   * @param oldestCallNanos the age of the oldest call that has not succeeded, or 0 if there is none
   * @param lastError the last error of that call, or empty if it has had none
   */
  synchronized TaskHealth.Delivery look(long oldestCallNanos, String lastError) {
    asking.execute(this::ask);
    long waiting = progress.waitingNanos() > 0 ? progress.waitingNanos() : oldestCallNanos;
    long paused =
        Math.min(Math.max(waiting, oldestCallNanos), nanoClock.getAsLong() - progressedAt);
    return new TaskHealth.Delivery(
        progress.store(),
        Math.max(waiting, paused),
        paused,
        progress.waitingBytes(),
        progress.delivered(),
        lastError);
  }

  private void ask() {
    try {
      update(sink.get().map(Progress::of).orElse(Progress.NONE));
    } catch (Throwable e) {
      // the job's code may throw anything; the age of the sink's calls is still measured
      update(Progress.NONE);
      if (firstFailure()) {
        log.warn("a sink failed to report its delivery progress: {}", OneLine.of(e));
      }
    }
  }

  private synchronized void update(Progress now) {
    if (now.handled() > progress.handled()) {
      progressed();
    }
    progress = now;
  }

  private synchronized boolean firstFailure() {
    boolean first = !warned;
    warned = true;
    return first;
  }

  /** Stops asking the sink. */
  void close() {
    asking.shutdownNow();
  }
}
