package io.cairn.api;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind {@link Stream#processAsync}. The thread that completes a call only adds the
 * call to a queue and wakes the task. Everything else happens on the task's thread.
 *
 * <p>A record is part of the operator state from its arrival until its results are emitted. A
 * restored task therefore repeats the calls that were in flight.
 */
final class AsyncOperator<T, R> implements WakingOperator<T, R> {
  private static final String IN_FLIGHT = "in-flight";

  /**
   * How long a cut waits for open calls. After 10 seconds, the leader would take the task for
   * stuck.
   */
  private static final Duration FINISH_WITHIN = Duration.ofSeconds(8);

  // CompletableFuture uses one thread for all timeouts in the JVM. That thread inherits the context
  // class loader of the thread that starts it. Start it now with Cairn's class loader, so that it
  // does not leak the class loader of a job.
  static {
    Thread here = Thread.currentThread();
    ClassLoader ofJob = here.getContextClassLoader();
    here.setContextClassLoader(AsyncOperator.class.getClassLoader());
    try {
      var unused = new CompletableFuture<Void>().completeOnTimeout(null, 1, TimeUnit.NANOSECONDS);
    } finally {
      here.setContextClassLoader(ofJob);
    }
  }

  private final AsyncCalls<T, R> calls;
  private final Serializer<T> serializer;
  private final Optional<KeyBy<T, ?>> keyBy;

  /**
   * Requests whose calls have not started yet. They were restored from a checkpoint, or they
   * arrived when the maximum number of calls was in flight.
   */
  private final ArrayDeque<Request<T, R>> waiting = new ArrayDeque<>();

  /** Requests whose calls have started, in the order of their records. */
  private final LinkedHashSet<Request<T, R>> inFlight = new LinkedHashSet<>();

  /** Requests whose calls have completed, in the order of completion. */
  private final BlockingQueue<Request<T, R>> completed = new LinkedBlockingQueue<>();

  private Runnable wake = () -> {};
  private @Nullable OperatorState<T> state;

  /** The watermark of the input. */
  private long watermark = Long.MIN_VALUE;

  /** One call. Requests are compared by identity. */
  private static final class Request<T, R> {
    private final T record;
    private final CompletableFuture<Collection<? extends R>> answer = new CompletableFuture<>();

    /** The watermark at the time when the record arrived. */
    private final long watermark;

    Request(T record, long watermark) {
      this.record = record;
      this.watermark = watermark;
    }
  }

  /**
   * Makes the operator.
   *
   * @param keyBy the key, if the input is keyed. After a restore, the call for a record is then
   *     repeated by the task that owns the record's key.
   */
  AsyncOperator(AsyncCalls<T, R> calls, Serializer<T> serializer, Optional<KeyBy<T, ?>> keyBy) {
    this.calls = calls;
    this.serializer = serializer;
    this.keyBy = keyBy;
  }

  @Override
  public void wakeBy(Runnable task) {
    wake = task;
  }

  @Override
  public void open(TaskContext context) {
    OperatorState.Redistribution sharing =
        keyBy.isPresent() ? OperatorState.Redistribution.UNION : OperatorState.Redistribution.SPLIT;
    OperatorState<T> list = context.operatorState(IN_FLIGHT, serializer, sharing);
    state = list;
    // The previous version may have had another key or none, so its redistribution counts.
    boolean isShared = context.sharesRestored(IN_FLIGHT).orElse(keyBy.isPresent());
    int index = 0;
    for (T record : list.get()) {
      boolean isTurn = index++ % context.parallelism() == context.instance();
      if (!isShared || keyBy.map(key -> isMine(context, key, record)).orElse(isTurn)) {
        waiting.add(new Request<>(record, watermark));
      }
    }
    startCalls();
  }

  private static <T, K> boolean isMine(TaskContext context, KeyBy<T, K> keyBy, T record) {
    K key = keyBy.selector().apply(record);
    return key == null ? context.instance() == 0 : context.ownsKey(key, keyBy.serializer());
  }

  @Override
  public void process(T record, Output<R> out) {
    waiting.add(new Request<>(record, watermark));
    startCalls();
  }

  private void startCalls() {
    while (!waiting.isEmpty() && inFlight.size() < calls.settings().atMost()) {
      start(waiting.remove());
    }
  }

  private void start(Request<T, R> request) {
    inFlight.add(request);
    try {
      var unused =
          calls
              .begin(request.record)
              .whenComplete(
                  (results, failure) -> {
                    if (failure == null) {
                      request.answer.complete(results);
                    } else {
                      request.answer.completeExceptionally(failure);
                    }
                  });
    } catch (Exception e) { // User code may throw instead of returning a failed stage.
      request.answer.completeExceptionally(e);
    }
    var unused =
        request
            .answer
            .orTimeout(calls.settings().within().toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete(
                (results, failure) -> {
                  completed.add(request);
                  wake.run();
                });
  }

  @Override
  public boolean keepsOrder() {
    return calls.settings().ordered();
  }

  @Override
  public boolean isReady() {
    return !completed.isEmpty();
  }

  /**
   * Takes the input's watermark, and returns the watermark for the output. While calls are in
   * flight, the returned watermark stays below the one at which the oldest of their records
   * arrived. This keeps the results from being late.
   */
  @Override
  public long time(long millis) {
    watermark = millis;
    if (inFlight.isEmpty()) {
      return millis;
    }
    long oldest = inFlight.iterator().next().watermark;
    // The saved watermark may be the special value that marks an idle input. Subtracting 1 turns
    // that value into an ordinary watermark, so the output is not idle while calls are in flight.
    return oldest == Long.MIN_VALUE ? oldest : oldest - 1;
  }

  @Override
  public int room() {
    return waiting.isEmpty() ? calls.settings().atMost() - inFlight.size() : 0;
  }

  /** A call whose results wait for those of an earlier record still takes up its place. */
  @Override
  public double callShare() {
    return (double) inFlight.size() / calls.settings().atMost();
  }

  @Override
  public void work(Output<R> out) throws Exception {
    for (int left = completed.size(); left > 0; left--) {
      take(completed.remove(), out);
    }
    startCalls();
  }

  private void take(Request<T, R> request, Output<R> out) throws Exception {
    if (!calls.settings().ordered()) {
      inFlight.remove(request);
      emit(request, out);
      return;
    }
    Iterator<Request<T, R>> oldest = inFlight.iterator();
    while (oldest.hasNext()) {
      Request<T, R> next = oldest.next();
      if (!next.answer.isDone()) {
        return;
      }
      oldest.remove();
      emit(next, out);
    }
  }

  private void emit(Request<T, R> request, Output<R> out) throws Exception {
    for (R result : results(request)) {
      out.emit(result);
    }
  }

  private Collection<? extends R> results(Request<T, R> request) throws Exception {
    try {
      Collection<? extends R> results = request.answer.get();
      return results == null ? List.of() : results;
    } catch (ExecutionException e) {
      return calls.settings().instead().of(request.record, causeOf(e));
    }
  }

  private Throwable causeOf(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null
        && (cause instanceof ExecutionException || cause instanceof CompletionException)) {
      cause = cause.getCause();
    }
    if (cause instanceof TimeoutException && cause.getMessage() == null) {
      long millis = calls.settings().within().toMillis();
      return new TimeoutException("a call was not answered within " + millis + " ms");
    }
    return cause;
  }

  @Override
  public void finish(Output<R> out) throws Exception {
    long deadline = System.nanoTime() + FINISH_WITHIN.toNanos();
    while (!inFlight.isEmpty()) {
      Request<T, R> next = completed.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (next == null) {
        return;
      }
      take(next, out);
      startCalls();
    }
  }

  @Override
  public void endOfInput(Output<R> out) throws Exception {
    while (!inFlight.isEmpty()) {
      take(completed.take(), out);
      startCalls();
    }
  }

  @Override
  public byte[] snapshot() {
    List<T> records = new ArrayList<>();
    inFlight.forEach(request -> records.add(request.record));
    waiting.forEach(request -> records.add(request.record));
    if (state != null) {
      state.set(records);
    }
    return new byte[0];
  }

  /** Abandons the calls that are still in flight. */
  @Override
  public void close() {
    for (Request<T, R> request : inFlight) {
      boolean unused = request.answer.cancel(false);
    }
  }
}
