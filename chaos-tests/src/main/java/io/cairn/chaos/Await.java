package io.cairn.chaos;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits on conditions of other processes, which can only be asked again and again. */
public final class Await {

  private static final long SHORTEST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  /** Each question takes processor time from those that are waited for: it may be so much late. */
  private static final int PART_OF_THE_WAIT = 20;

  /** A condition that may fail while a process restarts: then it does not hold yet. */
  public interface Condition {
    boolean holds() throws Exception;
  }

  private Await() {}

  /**
   * Returns when the condition holds.
   *
   * @param otherwise asked for what to say when it does not hold in time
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
        lastFailure = "; the last try: " + e;
      }
      long pause = (System.nanoTime() - begun) / PART_OF_THE_WAIT;
      LockSupport.parkNanos(Math.min(LONGEST_PAUSE_NANOS, Math.max(SHORTEST_PAUSE_NANOS, pause)));
    }
    throw new AssertionError(
        "not within " + bound.toSeconds() + " s: " + otherwise.get() + lastFailure);
  }
}
