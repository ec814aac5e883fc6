package io.cairn.coordinator.replication;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent callers share one remote request, called a round. A round serves the callers who
 * were waiting when it began. It never serves a caller who arrived later. Rounds are rate-limited.
 * After an idle period, a burst of a few rounds may begin without waiting, and further rounds begin
 * at a fixed interval. Rounds may overlap, so a stuck round does not block later callers.
 *
 * <p>Sharing is safe for linearizable reads. If a write was acknowledged before a read arrived,
 * that write was also committed before the read's round began. The round's result therefore
 * includes the write.
 *
 * <p>This class is thread-safe and does not block.
 *
 * @param <T> the result of a round
 */
public final class SharedRounds<T> {
  private final long paceNanos;
  private final long aheadNanos;
  private final LongFunction<CompletableFuture<T>> round;
  private final LongFunction<Executor> later;
  private final LongSupplier nanoClock;

  private @Nullable Gathering gathering;

  /** The time at which the next round would begin if bursts were not allowed. */
  private long dueNanos;

  /**
   * The rate limit for rounds.
   *
   * @param apart the minimum average time between the starts of two rounds
   * @param atOnce how many rounds may begin without waiting after a long pause
   */
  public record Pace(Duration apart, int atOnce) {}

  private final class Gathering {
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private long deadlineNanos;

    private Gathering(long deadlineNanos) {
      this.deadlineNanos = deadlineNanos;
    }
  }

  /**
   * Creates an instance.
   *
   * @param pace the rate limit for rounds
   * @param round starts a round. Its argument is the earliest deadline of the callers that share
   *     it.
   * @param later returns an executor that delays its tasks by the given number of milliseconds
   * @param nanoClock a monotonic clock
   */
  public SharedRounds(
      Pace pace,
      LongFunction<CompletableFuture<T>> round,
      LongFunction<Executor> later,
      LongSupplier nanoClock) {
    this.paceNanos = pace.apart().toNanos();
    this.aheadNanos = (pace.atOnce() - 1) * paceNanos;
    this.round = round;
    this.later = later;
    this.nanoClock = nanoClock;
    this.dueNanos = nanoClock.getAsLong();
  }

  /**
   * Joins the next round that begins. Each caller gets its own future for the round's result.
   *
   * @param deadlineNanos the caller's deadline. The earliest deadline of all callers applies to the
   *     whole round.
   */
  public CompletableFuture<T> join(long deadlineNanos) {
    Gathering mine;
    long waitNanos;
    synchronized (this) {
      if (gathering != null) {
        if (deadlineNanos - gathering.deadlineNanos < 0) {
          gathering.deadlineNanos = deadlineNanos;
        }
        return gathering.outcome.copy();
      }
      mine = new Gathering(deadlineNanos);
      gathering = mine;
      waitNanos = dueNanos - aheadNanos - nanoClock.getAsLong();
    }
    CompletableFuture<T> answer = mine.outcome.copy();
    if (waitNanos <= 0) {
      begin(mine);
    } else {
      beginLater(mine, waitNanos);
    }
    return answer;
  }

  private void beginLater(Gathering mine, long waitNanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1;
    try {
      later.apply(millis).execute(() -> begin(mine));
    } catch (RejectedExecutionException closed) {
      close(mine);
      mine.outcome.completeExceptionally(closed);
    }
  }

  /** Stops further callers from joining a round. This must happen before its request is sent. */
  private synchronized void close(Gathering mine) {
    if (gathering == mine) {
      gathering = null;
      long now = nanoClock.getAsLong();
      dueNanos = (now - dueNanos > 0 ? now : dueNanos) + paceNanos;
    }
  }

  private void begin(Gathering mine) {
    close(mine);
    CompletableFuture<T> asked;
    try {
      asked = round.apply(mine.deadlineNanos);
    } catch (RuntimeException failed) {
      mine.outcome.completeExceptionally(failed);
      return;
    }
    var unused =
        asked.whenComplete(
            (value, failure) -> {
              if (failure == null) {
                mine.outcome.complete(value);
              } else {
                mine.outcome.completeExceptionally(failure);
              }
            });
  }
}
