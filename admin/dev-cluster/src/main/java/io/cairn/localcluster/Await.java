package io.cairn.localcluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for a condition in another process by polling it. A wait that times out throws an {@link
 * AssertionError}, because it is meant for tests and benchmarks.
 */
public final class Await {
  private static final long SHORTEST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * The pause between two polls is the time waited so far, divided by this number. Polling takes
   * processor time from the processes under test, so a long wait polls less often.
   */
  private static final int PAUSE_DIVISOR = 20;

  /** A condition to poll. */
  public interface Condition {
    boolean holds() throws Exception;
  }

  private Await() {}

  /**
   * Returns as soon as the condition holds. An exception means "not yet", because the process may
   * be restarting.
   *
   * @param otherwise supplies the error message if the condition does not hold in time
   */
  public static void until(Duration bound, Condition condition, Supplier<String> otherwise) {
    poll(bound, condition::holds, holds -> holds, any -> true, last -> otherwise.get());
  }

  /**
   * Reads a value until it is the wanted one, and returns it. An exception means "not yet". The
   * error message has the last value that was read.
   */
  @CanIgnoreReturnValue
  public static <T> T value(Duration bound, Callable<T> read, Predicate<T> wanted, String what) {
    return poll(
        bound,
        read,
        wanted,
        any -> true,
        last -> what + last.map(value -> "; last seen: " + value).orElse(""));
  }

  /** Repeats a call until it throws no exception, and returns its result. */
  @CanIgnoreReturnValue
  public static <T> T answer(Duration bound, Callable<T> call, String what) {
    return value(bound, call, any -> true, what);
  }

  /**
   * Polls until a value is the wanted one.
   *
   * @param passing tells which exceptions mean "not yet"; any other one ends the wait
   * @param otherwise makes the error message from the last value that was read
   */
  @CanIgnoreReturnValue
  static <T> T poll(
      Duration bound,
      Callable<T> read,
      Predicate<T> wanted,
      Predicate<Exception> passing,
      Function<Optional<T>, String> otherwise) {
    long begun = System.nanoTime();
    Optional<T> last = Optional.empty();
    String lastFailure = "";
    while (System.nanoTime() - begun < bound.toNanos()) {
      try {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        T value = read.call();
        if (wanted.test(value)) {
          return value;
        }
        last = Optional.ofNullable(value);
        lastFailure = "";
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted while waiting: " + otherwise.apply(last), e);
      } catch (Exception e) {
        if (!passing.test(e)) {
          throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
        lastFailure = "; the last try failed with " + e;
      }
      long pause = (System.nanoTime() - begun) / PAUSE_DIVISOR;
      LockSupport.parkNanos(Math.min(LONGEST_PAUSE_NANOS, Math.max(SHORTEST_PAUSE_NANOS, pause)));
    }
    throw new AssertionError(
        "not within " + bound.toSeconds() + " s: " + otherwise.apply(last) + lastFailure);
  }
}
