package io.cairn.api;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Describes the asynchronous I/O of {@link Stream#processAsync}: a function that starts a call for
 * a record without waiting for the answer, and the settings for all calls. This class is immutable.
 *
 * <pre>{@code
 * AsyncCalls.one((Order order) -> client.price(order)).inOrder().atMost(50)
 * }</pre>
 *
 * <p>The task's thread calls the function, which must not change the record. After a failure of the
 * job, the function may be called again for the same record.
 *
 * @param <T> the input type
 * @param <R> the output type
 */
public final class AsyncCalls<T, R> {
  private static final int AT_MOST = 100;
  private static final Duration WITHIN = Duration.ofMinutes(1);

  private final Call<? super T, ? extends Collection<? extends R>> call;
  private final Settings<T, R> settings;

  /**
   * Starts the call for one record, and returns without waiting for the answer.
   *
   * @param <A> the type of the answer
   */
  @FunctionalInterface
  public interface Call<T, A> {
    CompletionStage<A> begin(T record) throws Exception;
  }

  /** Returns a fallback result for a call that has failed. If it throws, the task fails. */
  @FunctionalInterface
  public interface Instead<T, R> {
    R of(T record, Throwable failure) throws Exception;
  }

  record Settings<T, R>(
      boolean ordered, int atMost, Duration within, Instead<T, Collection<? extends R>> instead) {
    Settings {
      if (atMost < 1) {
        throw new IllegalArgumentException(
            "at most " + atMost + " calls: the limit must be 1 or more");
      }
      if (within.isNegative() || within.isZero()) {
        throw new IllegalArgumentException(
            "a timeout of " + within + " is invalid: it must be positive");
      }
    }
  }

  private AsyncCalls(
      Call<? super T, ? extends Collection<? extends R>> call, Settings<T, R> settings) {
    this.call = call;
    this.settings = settings;
  }

  /** Returns calls whose answer is one result. If an answer is null, nothing is emitted. */
  public static <T, R> AsyncCalls<T, R> one(Call<T, R> call) {
    return several(record -> call.begin(record).thenApply(AsyncCalls::listOf));
  }

  /** Returns calls whose answer is a collection of results, which are emitted together. */
  public static <T, R, A extends Collection<? extends R>> AsyncCalls<T, R> several(
      Call<T, A> call) {
    return new AsyncCalls<>(
        call,
        new Settings<>(
            false,
            AT_MOST,
            WITHIN,
            (record, failure) -> {
              throw thrown(failure);
            }));
  }

  private static <R> List<R> listOf(R result) {
    return result == null ? List.of() : List.of(result);
  }

  private static Exception thrown(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return (Exception) failure;
  }

  /**
   * Emits the results in the order of the records. By default, each result is emitted as soon as it
   * arrives.
   */
  public AsyncCalls<T, R> inOrder() {
    return new AsyncCalls<>(
        call, new Settings<>(true, settings.atMost(), settings.within(), settings.instead()));
  }

  /**
   * Sets how many calls a task may have in flight; the default is 100. At that limit the task stops
   * reading. Each checkpoint stores the input records of the calls in flight. The total size of
   * those records is limited to 16 MiB.
   */
  public AsyncCalls<T, R> atMost(int calls) {
    return new AsyncCalls<>(
        call, new Settings<>(settings.ordered(), calls, settings.within(), settings.instead()));
  }

  /** Sets the timeout after which a call counts as failed. The default is one minute. */
  public AsyncCalls<T, R> within(Duration time) {
    return new AsyncCalls<>(
        call, new Settings<>(settings.ordered(), settings.atMost(), time, settings.instead()));
  }

  /**
   * Sets a fallback for failed calls. If the fallback returns null, nothing is emitted. Without a
   * fallback, a failed call fails the task.
   */
  public AsyncCalls<T, R> orElse(Instead<? super T, ? extends R> result) {
    return new AsyncCalls<>(
        call,
        new Settings<>(
            settings.ordered(),
            settings.atMost(),
            settings.within(),
            (record, failure) -> listOf(result.of(record, failure))));
  }

  /** Returns the operator that makes these calls, so that a test can run it without a job. */
  public Operator<T, R> operator(Serializer<T> records) {
    return new AsyncOperator<>(this, records, Optional.empty());
  }

  Settings<T, R> settings() {
    return settings;
  }

  CompletionStage<? extends Collection<? extends R>> begin(T record) throws Exception {
    return call.begin(record);
  }
}
