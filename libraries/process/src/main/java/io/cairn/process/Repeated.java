package io.cairn.process;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work that a schedule does again and again. What one turn throws is logged, and the next comes all
 * the same: a schedule of Java's ends with the first exception, and tells nobody.
 *
 * <p>Not for what a process cannot do without: that goes to a {@link FaultHandler}.
 */
public final class Repeated implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(Repeated.class);

  private final String what;
  private final Runnable turn;

  /** {@code what}: as it follows "could not", for the log. */
  public Repeated(String what, Runnable turn) {
    this.what = what;
    this.turn = turn;
  }

  /** Work that is being repeated. Closing it interrupts the turn that is under way. */
  public interface Running extends AutoCloseable {
    @Override
    void close();
  }

  /** Begins on a thread of its own: after the first pause, then with the other between turns. */
  public Running start(String thread, long firstMillis, long pauseMillis) {
    ScheduledExecutorService own =
        Executors.newSingleThreadScheduledExecutor(Daemons.named(thread));
    var unused = own.scheduleWithFixedDelay(this, firstMillis, pauseMillis, TimeUnit.MILLISECONDS);
    return own::shutdownNow;
  }

  @Override
  public void run() {
    try {
      turn.run();
    } catch (RuntimeException | Error e) {
      log.error("could not {}; it is tried again", what, e);
    }
  }
}
