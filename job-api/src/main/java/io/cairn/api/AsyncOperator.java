package io.cairn.api;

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
 * Makes {@link AsyncCalls}. Whoever completes a call only puts it into a queue and wakes the task;
 * everything else is of the task's thread. A record belongs to the task's state from when it comes
 * until its results are emitted, so that a restored task asks for it again.
 */
final class AsyncOperator<T, R> implements WakingOperator<T, R> {
  private static final String IN_FLIGHT = "in-flight";

  // Java has one thread for all timeouts, which keeps the class loader of whoever is the first.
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

  /** Not asked yet: of a restored checkpoint, or more than there is room for. */
  private final ArrayDeque<Request<T, R>> waiting = new ArrayDeque<>();

  /** In the order of the records. */
  private final LinkedHashSet<Request<T, R>> asked = new LinkedHashSet<>();

  /** Completed, in the order in which they were. */
  private final BlockingQueue<Request<T, R>> answered = new LinkedBlockingQueue<>();

  private Runnable wake = () -> {};
  private @Nullable OperatorState<T> state;

  /** Of the stream. */
  private long timeMillis = Long.MIN_VALUE;

  /** One call. Its identity counts. */
  private static final class Request<T, R> {
    private final T record;
    private final CompletableFuture<Collection<? extends R>> answer = new CompletableFuture<>();

    /** The time of the stream when the record came. */
    private final long timeMillis;

    Request(T record, long timeMillis) {
      this.record = record;
      this.timeMillis = timeMillis;
    }
  }

  /**
   * Opens nothing.
   *
   * @param keyBy if the records come by key: who owns it asks again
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
    for (T record : list.get()) {
      if (keyBy.isEmpty() || isMine(context, keyBy.get(), record)) {
        waiting.add(new Request<>(record, timeMillis));
      }
    }
    askMore();
  }

  private static <T, K> boolean isMine(TaskContext context, KeyBy<T, K> keyBy, T record) {
    K key = keyBy.selector().apply(record);
    return key == null ? context.instance() == 0 : context.ownsKey(key, keyBy.serializer());
  }

  @Override
  public void process(T record, Output<R> out) {
    waiting.add(new Request<>(record, timeMillis));
    askMore();
  }

  private void askMore() {
    while (!waiting.isEmpty() && asked.size() < calls.settings().atMost()) {
      ask(waiting.remove());
    }
  }

  private void ask(Request<T, R> request) {
    asked.add(request);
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
    } catch (Exception e) { // of user code, which may throw as well as complete with a failure
      request.answer.completeExceptionally(e);
    }
    var unused =
        request
            .answer
            .orTimeout(calls.settings().within().toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete(
                (results, failure) -> {
                  answered.add(request);
                  wake.run();
                });
  }

  @Override
  public boolean isReady() {
    return !answered.isEmpty();
  }

  /** Results have the time of their record: it waits for the oldest. */
  @Override
  public long time(long millis) {
    timeMillis = millis;
    if (asked.isEmpty()) {
      return millis;
    }
    long oldest = asked.iterator().next().timeMillis;
    return oldest == Long.MIN_VALUE ? oldest : oldest - 1; // which also undoes "nobody waits"
  }

  @Override
  public int room() {
    return waiting.isEmpty() ? calls.settings().atMost() - asked.size() : 0;
  }

  @Override
  public void work(Output<R> out) throws Exception {
    for (int left = answered.size(); left > 0; left--) {
      take(answered.remove(), out);
    }
    askMore();
  }

  private void take(Request<T, R> request, Output<R> out) throws Exception {
    if (!calls.settings().ordered()) {
      asked.remove(request);
      emit(request, out);
      return;
    }
    Iterator<Request<T, R>> oldest = asked.iterator();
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
  public void endOfInput(Output<R> out) throws Exception {
    while (!asked.isEmpty()) {
      take(answered.take(), out);
      askMore();
    }
  }

  @Override
  public byte[] snapshot() {
    List<T> records = new ArrayList<>();
    asked.forEach(request -> records.add(request.record));
    waiting.forEach(request -> records.add(request.record));
    if (state != null) {
      state.set(records);
    }
    return new byte[0];
  }

  /** Nobody awaits what is still under way. */
  @Override
  public void close() {
    for (Request<T, R> request : asked) {
      boolean unused = request.answer.cancel(false);
    }
  }
}
