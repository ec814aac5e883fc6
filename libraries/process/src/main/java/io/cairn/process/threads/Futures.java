package io.cairn.process.threads;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Small additions to {@link CompletableFuture}. */
public final class Futures {
  private Futures() {}

  /** Returns the original exception, without any {@link CompletionException} wrappers. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /**
   * Runs work on an executor. The returned future always completes, even if the work throws an
   * error or the executor rejects it.
   */
  public static <T> CompletableFuture<T> call(Executor executor, Callable<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      executor.execute(
          () -> {
            try {
              done.complete(work.call());
            } catch (Throwable e) { // Catch everything, or the caller would wait forever.
              done.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(e);
    }
    return done;
  }
}
