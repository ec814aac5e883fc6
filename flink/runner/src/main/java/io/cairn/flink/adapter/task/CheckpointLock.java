package io.cairn.flink.adapter.task;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.apache.flink.streaming.runtime.tasks.StreamTaskActionExecutor;
import org.apache.flink.util.function.RunnableWithException;
import org.apache.flink.util.function.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint lock of a {@code SourceFunction}. The function's thread runs the chain while it
 * holds the lock, and the task's thread takes it for mail and snapshots, as on Flink.
 *
 * <p>A function locks with {@code synchronized}, which is not fair: a loop that spends its time in
 * the chain would take the lock back for minutes. So the function is stopped at a {@linkplain
 * #giveWay gate} outside of the lock while the task wants it.
 */
final class CheckpointLock implements StreamTaskActionExecutor {
  private final Object monitor = new Object();

  /** Opens when the task has got the lock. It is null while the task does not wait. */
  private volatile @Nullable CountDownLatch wanted;

  private volatile boolean paused;

  /** The threads that pause in the middle of a synchronized block. The monitor guards it. */
  private int pausingInside;

  /** Whether the function's thread is stuck, so that the task must close without the lock. */
  private boolean abandoned;

  Object monitor() {
    return monitor;
  }

  boolean isHeld() {
    return Thread.holdsLock(monitor);
  }

  /** Lets the task go first, and waits while it has paused the function. The lock is not held. */
  void giveWay() throws InterruptedException {
    CountDownLatch waiting = wanted;
    if (waiting != null) {
      waiting.await();
    }
    if (paused) {
      synchronized (monitor) {
        while (paused) {
          monitor.wait();
        }
      }
    }
  }

  /** Waits while the task has paused the function, which holds the lock and is about to emit. */
  void awaitResumption() throws InterruptedException {
    if (!paused) {
      return;
    }
    synchronized (monitor) {
      pausingInside++;
      try {
        while (paused) {
          monitor.wait();
        }
      } finally {
        pausingInside--;
        monitor.notifyAll();
      }
    }
  }

  /** Keeps the function from emitting. The task holds the lock. */
  void pause() {
    paused = true;
  }

  /**
   * Lets the function go on. A function that has paused inside its block gets the lock first,
   * because a snapshot must not fall into that block.
   */
  void resume() throws InterruptedException {
    if (!paused) {
      return;
    }
    synchronized (monitor) {
      paused = false;
      monitor.notifyAll();
      while (pausingInside > 0) {
        monitor.wait();
      }
    }
  }

  void abandon() {
    abandoned = true;
  }

  @Override
  public <E extends Throwable> void runThrowing(ThrowingRunnable<E> action) throws E {
    if (abandoned || isHeld()) {
      action.run();
      return;
    }
    CountDownLatch waiting = new CountDownLatch(1);
    wanted = waiting;
    synchronized (monitor) {
      wanted = null;
      waiting.countDown();
      action.run();
    }
  }

  @Override
  public void run(RunnableWithException action) throws Exception {
    runThrowing(action);
  }

  @Override
  public <R> R call(Callable<R> action) throws Exception {
    synchronized (monitor) {
      return action.call();
    }
  }
}
