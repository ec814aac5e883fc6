package io.cairn.coordinator.session;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Passes tasks to a single thread, and knows how far behind that is. This class is thread-safe. */
final class Backlog implements Executor {
  private final Executor thread;
  private final LongSupplier nanoClock;

  /** When each task that has not ended was submitted, oldest first. */
  private final ArrayDeque<Long> submitted = new ArrayDeque<>();

  Backlog(Executor thread, LongSupplier nanoClock) {
    this.thread = thread;
    this.nanoClock = nanoClock;
  }

  @Override
  public void execute(Runnable task) {
    begun();
    thread.execute(
        () -> {
          task.run();
          ended();
        });
  }

  /** Returns the age of the oldest task that has not ended, or 0 if there is none. */
  synchronized long nanos() {
    Long oldest = submitted.peek();
    return oldest == null ? 0 : nanoClock.getAsLong() - oldest;
  }

  private synchronized void begun() {
    submitted.add(nanoClock.getAsLong());
  }

  private synchronized void ended() {
    submitted.remove();
  }
}
