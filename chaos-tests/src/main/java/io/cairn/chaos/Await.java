package io.cairn.chaos;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for a condition in another process by polling it. */
public final class Await {

  private static final long SHORTEST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * The pause between two polls is the time waited so far, divided by this number. Polling takes
   * processor time from the processes under test, so a long wait polls less often.
   */
  private static final int PAUSE_DIVISOR = 20;

  /** A condition to poll. An exception means "not yet", because the process may be restarting. */
  public interface Condition {
    boolean holds() throws Exception;
  }

  private Await() {}

  /**
   * Returns as soon as the condition holds.
   *
   * @param otherwise supplies the error message if the condition does not hold in time
   * @throws AssertionError if the condition does not hold within {@code bound}
   */
  public static void until(Duration bound, Condition condition, Supplier<String> otherwise) {
    long begun = System.nanoTime();
    long deadline = begun + bound.toNanos();
    String lastFailure = "";
    while (System.nanoTime() < deadline) {
      try {
        if (condition.holds()) {
          return;
        }
        lastFailure = "";
      } catch (Exception e) {
        lastFailure = "; the last try failed with " + e;
      }
      long pause = (System.nanoTime() - begun) / PAUSE_DIVISOR;
      LockSupport.parkNanos(Math.min(LONGEST_PAUSE_NANOS, Math.max(SHORTEST_PAUSE_NANOS, pause)));
    }
    throw new AssertionError(
        "not within " + bound.toSeconds() + " s: " + otherwise.get() + lastFailure);
  }
}
