package io.cairn.cli.admin;

import io.cairn.process.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the HTTP client's own work, such as loading classes, resolving host names and computing TLS
 * handshakes. {@link WaitClock} asks it whether any such work is pending.
 *
 * <p>This class is thread-safe. Its threads end when they are idle.
 */
final class ClientWork implements Executor {
  private final Executor threads = Executors.newCachedThreadPool(Daemons.named("admin-client"));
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
}
