package io.cairn.cli.admin;

import io.cairn.process.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the HTTP client's own work, such as loading classes, looking up names and computing TLS
 * handshakes, and knows whether any is left. Thread-safe. Its threads end when they are idle.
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

  /** True while a task runs or waits for a processor. */
  boolean isBusy() {
    return unfinished.get() > 0;
  }
}
