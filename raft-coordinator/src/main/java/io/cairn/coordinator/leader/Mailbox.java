package io.cairn.coordinator.leader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What other threads have for the leader's thread. Letters are bounded by what is under way: one
 * per action and per change of leadership; any number of signals is one.
 */
final class Mailbox {
  private final ArrayDeque<Runnable> letters = new ArrayDeque<>();
  private boolean signalled;

  /** To be run on the leader's thread. */
  synchronized void post(Runnable letter) {
    letters.add(letter);
    notifyAll();
  }

  /** Something has changed: look again. */
  synchronized void signal() {
    signalled = true;
    notifyAll();
  }

  /** Whether {@link #take} would not wait. */
  synchronized boolean isFilled() {
    return signalled || !letters.isEmpty();
  }

  /** Waits for a letter or a signal, at most so long; takes all letters. */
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
