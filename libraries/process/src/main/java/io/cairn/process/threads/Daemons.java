package io.cairn.process.threads;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates named daemon threads, and executors that use them. */
public final class Daemons {
  private Daemons() {}

  /** Returns a daemon thread that has not been started yet. */
  public static Thread of(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns a factory of daemon threads that all have the given name. */
  public static ThreadFactory named(String name) {
    return work -> of(name, work);
  }

  /** Returns a fixed-size executor that rejects new tasks when {@code waiting} tasks are queued. */
  public static ExecutorService pool(String name, int threads, int waiting) {
    return new ThreadPoolExecutor(
        threads, threads, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(waiting), named(name));
  }

  /** Shuts an executor down, and interrupts its tasks if they do not finish in the given time. */
  public static void stop(ExecutorService executor, long millis) {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(millis, TimeUnit.MILLISECONDS)) {
        executor.shutdownNow();
      }
    } catch (InterruptedException e) {
      executor.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
