package io.cairn.process.threads;

import io.cairn.process.FaultHandler;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps periodic work so that an exception is logged and the next run still happens. A plain
 * scheduled executor would silently stop the schedule at the first exception.
 *
 * <p>Do not use this class for work whose failure must stop the process. Report such a failure to a
 * {@link FaultHandler} instead.
 */
public final class Repeated implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(Repeated.class);

  private final String what;
  private final Runnable work;

  /**
   * Creates the wrapper. {@code what} describes the work, and is logged after the words "could not"
   * when a run fails.
   */
  public Repeated(String what, Runnable work) {
    this.what = what;
    this.work = work;
  }

  /** A running schedule. Closing it ends the schedule and interrupts the current run. */
  public interface Running extends AutoCloseable {
    @Override
    void close();
  }

  /** Starts the schedule on its own thread, with an initial delay and a pause between runs. */
  public Running start(String thread, long firstMillis, long pauseMillis) {
    ScheduledExecutorService own =
        Executors.newSingleThreadScheduledExecutor(Daemons.named(thread));
    var unused = own.scheduleWithFixedDelay(this, firstMillis, pauseMillis, TimeUnit.MILLISECONDS);
    return own::shutdownNow;
  }

  /** Starts a schedule whose first run is at once, and which asks for the pause after each run. */
  public Running start(String thread, LongSupplier pauseMillis) {
    AtomicBoolean closed = new AtomicBoolean();
    Thread own =
        Daemons.of(
            thread,
            () -> {
              try {
                while (!closed.get()) {
                  run();
                  Thread.sleep(pauseMillis.getAsLong());
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    own.start();
    return () -> {
      closed.set(true);
      own.interrupt();
    };
  }

  @Override
  public void run() {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      try {
        log.error("could not {}; it will be tried again", what, e);
      } catch (OutOfMemoryError ignored) {
        // The schedule must outlast a heap that is full for a moment.
      }
    }
  }
}
