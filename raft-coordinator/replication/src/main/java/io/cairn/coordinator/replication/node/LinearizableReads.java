package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Status;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.SharedRounds;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs linearizable reads with Raft's ReadIndex protocol. Each read waits for a
 * <em>confirmation</em>, which has two steps. First a quorum confirms that the leader is still in
 * office. Then this replica applies everything that the leader had committed.
 *
 * <p>Concurrent reads share one confirmation, provided that the confirmation began after all those
 * reads arrived. During an election, a read is retried until it reaches its time limit.
 */
final class LinearizableReads {
  /**
   * The default time limit of a read. It is longer than the longest measured election (0.7 s). It
   * is shorter than the 3 s that are allowed for the HTTP request which needs the read.
   */
  static final Duration LIMIT = Duration.ofMillis(2500);

  /** The pause between a failed attempt and the next one. */
  static final Duration PAUSE = Duration.ofMillis(50);

  /**
   * The rate limit for confirmations, each of which costs a message to the leader and to every
   * follower. The allowed burst lets a client make a few reads in a row without delay.
   */
  static final SharedRounds.Pace PACE = new SharedRounds.Pace(Duration.ofMillis(50), 10);

  /**
   * A failed read is not retried if less than this time remains until its deadline. Otherwise that
   * close deadline would also apply to all reads that share the next confirmation, and could make
   * them fail.
   */
  static final Duration SHORTEST = Duration.ofMillis(250);

  private final ReadIndex log;
  private final Threads threads;
  private final LongSupplier nanoClock;
  private final Supplier<Duration> limit;
  private final SharedRounds<Status> rounds;

  /** The ReadIndex operation of the Raft log. Implementations are thread-safe. */
  @FunctionalInterface
  interface ReadIndex {
    /**
     * Starts a confirmation, and calls {@code then} exactly once within the time limit. An OK
     * status means two things: a quorum has confirmed the leader since this call began, and this
     * replica has applied everything that the leader had committed.
     *
     * @throws RuntimeException if the log is closed. {@code then} is not called in that case.
     */
    void confirm(long withinMillis, Consumer<Status> then);
  }

  /**
   * The executors for completing and retrying reads.
   *
   * @param answers completes the futures
   * @param later returns an executor that delays its tasks by the given number of milliseconds
   */
  record Threads(Executor answers, LongFunction<Executor> later) {
    /** Returns an instance that uses one executor for both purposes. */
    static Threads on(Executor answers) {
      return new Threads(
          answers,
          millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, answers));
    }
  }

  /** Creates an instance with the default time limit. The clock must be monotonic. */
  LinearizableReads(ReadIndex log, Threads threads, LongSupplier nanoClock) {
    this(log, threads, nanoClock, () -> LIMIT);
  }

  /** Creates an instance that gets the time limit of each read from a supplier. */
  LinearizableReads(
      ReadIndex log, Threads threads, LongSupplier nanoClock, Supplier<Duration> limit) {
    this.limit = limit;
    this.log = log;
    this.threads = threads;
    this.nanoClock = nanoClock;
    this.rounds = new SharedRounds<>(PACE, this::confirm, threads.later(), nanoClock);
  }

  /** Returns a future that completes with the supplier's value once the replica is up to date. */
  <T> CompletableFuture<T> read(Supplier<T> value) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    attempt(value, answer, nanoClock.getAsLong() + limit.get().toNanos());
    return answer;
  }

  private CompletableFuture<Status> confirm(long deadlineNanos) {
    CompletableFuture<Status> confirmed = new CompletableFuture<>();
    long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nanoClock.getAsLong());
    log.confirm(
        Math.max(1, leftMillis),
        status -> {
          try {
            threads.answers().execute(() -> confirmed.complete(status));
          } catch (RejectedExecutionException closed) {
            // The replica is closed, so complete the future on jraft's thread.
            confirmed.completeExceptionally(closed);
          }
        });
    return confirmed;
  }

  private <T> void attempt(Supplier<T> value, CompletableFuture<T> answer, long deadlineNanos) {
    var unused =
        rounds
            .join(deadlineNanos)
            .whenComplete((status, failure) -> onConfirmed(status, value, answer, deadlineNanos));
  }

  /**
   * Handles the result of a confirmation. A null status means that the replica is shutting down.
   */
  private <T> void onConfirmed(
      @Nullable Status status, Supplier<T> value, CompletableFuture<T> answer, long deadlineNanos) {
    if (status == null) {
      answer.completeExceptionally(unavailable("the replica is closed"));
    } else if (status.isOk()) {
      answer.complete(value.get());
    } else {
      retry(status.getErrorMsg(), value, answer, deadlineNanos);
    }
  }

  private <T> void retry(
      String why, Supplier<T> value, CompletableFuture<T> answer, long deadlineNanos) {
    long leftNanos = deadlineNanos - nanoClock.getAsLong();
    if (leftNanos <= PAUSE.plus(SHORTEST).toNanos()) {
      answer.completeExceptionally(unavailable(why));
      return;
    }
    try {
      threads.later().apply(PAUSE.toMillis()).execute(() -> attempt(value, answer, deadlineNanos));
    } catch (RejectedExecutionException closed) { // The replica is shutting down.
      answer.completeExceptionally(unavailable("the replica is closed"));
    }
  }

  private static NotLeaderException unavailable(String why) {
    return new NotLeaderException("no leader confirmed by a quorum: " + why);
  }
}
