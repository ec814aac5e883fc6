package io.cairn.flink.adapter.control;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.util.FlinkException;
import org.jspecify.annotations.Nullable;

/**
 * Lets the threads of operator coordinators hand work to the control task's thread. The control
 * task stands in for Flink's JobManager. Its thread therefore plays the role of the JobManager's
 * main thread. The work runs in the order in which it was handed over. That order decides which
 * events precede a coordinator's snapshot.
 */
final class MainThread {
  private final Runnable wake;
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable FlinkException> failure = new AtomicReference<>();
  private volatile boolean closed;

  MainThread(Runnable wake) {
    this.wake = wake;
  }

  /** Queues an action. Any thread may call this method. */
  void execute(Runnable action) {
    if (!closed) {
      actions.add(action);
      wake.run();
    }
  }

  /** Fails the control task with the first failure. Any thread may call this method. */
  void fail(FlinkException cause) {
    if (!closed && failure.compareAndSet(null, cause)) {
      wake.run();
    }
  }

  /**
   * Runs the actions that are queued now. An action that arrives during this call wakes the task,
   * and runs in the next call.
   *
   * @throws FlinkException if a coordinator has failed
   */
  void runQueued() throws FlinkException {
    for (int left = actions.size(); left > 0 && failure.get() == null; left--) {
      actions.remove().run();
    }
    FlinkException failed = failure.get();
    if (failed != null) {
      throw failed;
    }
  }

  /** Returns whether actions are dropped. Any thread may call this method. */
  boolean isClosed() {
    return closed;
  }

  /** Drops all later actions and failures. */
  void close() {
    closed = true;
    actions.clear();
  }
}
