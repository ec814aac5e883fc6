package io.cairn.process;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads that have a name, and do not keep their process alive. */
public final class Daemons {
  private Daemons() {}

  /** One that is not started. */
  public static Thread of(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  /** For an executor, all of whose threads are called so. */
  public static ThreadFactory named(String name) {
    return work -> of(name, work);
  }

  /** An executor that refuses what finds all its threads at work and so many tasks waiting. */
  public static ExecutorService pool(String name, int threads, int waiting) {
    return new ThreadPoolExecutor(
        threads, threads, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(waiting), named(name));
  }

  /** Lets an executor finish what it has, and interrupts it if that takes longer than this. */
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
