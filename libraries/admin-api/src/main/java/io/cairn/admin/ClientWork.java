package io.cairn.admin;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The executor for the HTTP client's local work, such as loading classes, resolving host names and
 * computing TLS handshakes. It tracks whether any such work is pending, so that {@link WaitClock}
 * does not count that time towards a request's timeout.
 *
 * <p>This class is thread-safe. Its threads end when they are idle.
 */
final class ClientWork implements Executor {
  private final Executor threads = Executors.newCachedThreadPool(ClientWork::daemon);
  private final AtomicInteger unfinished = new AtomicInteger();

  @Override
  public void execute(Runnable task) {
    unfinished.incrementAndGet();
    threads.execute(
        () -> {
          try {
            task.run();
          } finally {
            unfinished.decrementAndGet();
          }
        });
  }

  /** Returns whether a task is running or waiting for a processor. */
  boolean isBusy() {
    return unfinished.get() > 0;
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "admin-client");
    thread.setDaemon(true);
    return thread;
  }
}
