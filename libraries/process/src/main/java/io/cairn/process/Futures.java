package io.cairn.process;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** What {@link CompletableFuture} leaves to its users. */
public final class Futures {
  private Futures() {}

  /** The exception that a chain of futures has wrapped. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Has the work done there. The future ends whatever is thrown, by the executor too. */
  public static <T> CompletableFuture<T> call(Executor executor, Callable<T> work) {
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      executor.execute(
          () -> {
            try {
              done.complete(work.call());
            } catch (Throwable e) { // or somebody would wait for ever
              done.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(e);
    }
    return done;
  }
}
