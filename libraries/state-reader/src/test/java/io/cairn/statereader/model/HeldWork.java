package io.cairn.statereader.model;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;

/**
 * The background work of stores, which waits until the walk lets it run. If a store has to wait for
 * such work, another thread runs it. So the walk need not know where a store waits, and it does not
 * hide a place where a store should wait and does not.
 */
final class HeldWork implements Executor, AutoCloseable {
  private final Deque<Runnable> held = new ConcurrentLinkedDeque<>();
  private final Thread walk = Thread.currentThread();
  private final Thread helper = new Thread(this::help, "held-work");
  private volatile boolean inStore;
  private volatile boolean closed;
  private volatile int waits;

  /** Calls of stores that may wait for held work. */
  interface Calls {
    void run() throws Exception;
  }

  void start() {
    helper.setDaemon(true);
    helper.start();
  }

  @Override
  public void execute(Runnable work) {
    held.add(work);
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /** Returns how often a store has waited for held work. */
  int waits() {
    return waits;
  }

  void during(Calls calls) throws Exception {
    inStore = true;
    try {
      calls.run();
    } finally {
      inStore = false;
    }
  }

  /** Runs the oldest or the newest piece of work, if there is one. */
  synchronized void runOne(boolean oldest) {
    Runnable work = oldest ? held.pollFirst() : held.pollLast();
    if (work != null) {
      work.run();
    }
  }

  synchronized void runAll() {
    while (!held.isEmpty()) {
      runOne(true);
    }
  }

  private boolean isAwaited() {
    return inStore && !held.isEmpty() && walk.getState() == Thread.State.WAITING;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread writes the count.
  private void help() {
    while (!closed) {
      Await.until(() -> closed || isAwaited());
      if (!closed) {
        waits++;
        runOne(true);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
