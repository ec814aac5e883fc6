package io.cairn.coordinator.leader.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The queue through which other threads reach the leader's thread. They can post a task for that
 * thread to run, or send a signal that only wakes it. Repeated signals count as one.
 *
 * <p>The queue is bounded, because a task is posted only when one of the leader's actions ends or
 * the leadership changes.
 */
public final class Mailbox {
  private final ArrayDeque<Runnable> letters = new ArrayDeque<>();
  private boolean signalled;

  /** Adds a task that the leader's thread will run. */
  synchronized void post(Runnable letter) {
    letters.add(letter);
    notifyAll();
  }

  /** Wakes the leader's thread, because the state has changed. */
  synchronized void signal() {
    signalled = true;
    notifyAll();
  }

  /** Returns whether {@link #take} would return without waiting. */
  synchronized boolean isFilled() {
    return signalled || !letters.isEmpty();
  }

  /**
   * Waits up to {@code waitNanos} for a task or a signal, and then removes and returns all tasks.
   */
  synchronized List<Runnable> take(long waitNanos) throws InterruptedException {
    long until = System.nanoTime() + waitNanos;
    for (long left = waitNanos; !isFilled() && left > 0; left = until - System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    signalled = false;
    List<Runnable> taken = new ArrayList<>(letters);
    letters.clear();
    return taken;
  }
}
