package io.cairn.process.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;

/**
 * Configures Java's common thread pool, which is used by the JDK's HTTP client and by other
 * asynchronous code. On a machine with one or two processors, the pool has only one thread by
 * default. With such a small pool, {@link CompletableFuture} does not use the pool at all and
 * starts a new thread for every asynchronous step.
 */
public final class CommonPool {
  private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";
  private static final int ENOUGH = 2;

  private CommonPool() {}

  /**
   * Gives {@link ForkJoinPool#commonPool} at least two threads, unless its size is set by a system
   * property. Call this at the start of {@code main}, before anything uses the pool.
   */
  public static void prepare() {
    if (Runtime.getRuntime().availableProcessors() <= ENOUGH
        && System.getProperty(PARALLELISM) == null) {
      System.setProperty(PARALLELISM, String.valueOf(ENOUGH));
    }
  }
}
