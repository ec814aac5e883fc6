package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.cairn.process.Daemons;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A timer of jraft that sleeps until something is due. jraft's own one wakes a thousand times a
 * second, and a replica has five. When that is may be decided by a {@link Pace} instead of jraft.
 *
 * <p>One thread runs the tasks. Thread-safe.
 */
final class SleepingTimer implements Timer {
  private static final Logger LOG = LoggerFactory.getLogger(SleepingTimer.class);

  private final ScheduledThreadPoolExecutor thread;
  private final Pace pace;
  private @Nullable Waiting newest;

  /** The thread that runs a task now. */
  private volatile @Nullable Thread running;

  /** Why it is asked how long a task waits. */
  enum Occasion {
    /** It begins anew. */
    BEGINS,
    /** It has just come, and is repeated. */
    REPEATED,
    /** It waits already, and the pace has changed. */
    CHANGED
  }

  /** When tasks come; called by any thread. */
  interface Pace {
    /** As they were asked for. */
    Pace AS_ASKED = (askedNanos, occasion) -> askedNanos;

    /** How long the next one is to wait. */
    long nanos(long askedNanos, Occasion occasion);

    /** One came so much later than it should have. */
    default void late(long nanos) {}
  }

  SleepingTimer(String name, Pace pace) {
    this.pace = pace;
    this.thread = new ScheduledThreadPoolExecutor(1, Daemons.named(name));
    thread.setRemoveOnCancelPolicy(true);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public synchronized Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
    Waiting waiting = new Waiting(task);
    newest = waiting;
    Occasion occasion = Thread.currentThread() == running ? Occasion.REPEATED : Occasion.BEGINS;
    waiting.begin(thread, pace.nanos(unit.toNanos(delay), occasion));
    return waiting;
  }

  /** The pace has changed: what waits comes when that says now. */
  synchronized void paceChanged() {
    Waiting waiting = newest;
    if (waiting != null && !thread.isShutdown() && waiting.takeBack()) {
      waiting.begin(thread, pace.nanos(0, Occasion.CHANGED));
    }
  }

  @Override
  public Set<Timeout> stop() {
    thread.shutdown();
    return Set.of();
  }

  /** Something to be done later. Its state is guarded by its own lock. */
  private final class Waiting implements Timeout, Runnable {
    private final TimerTask task;
    private @Nullable Future<?> future;
    private long dueNanos;
    private boolean begun;
    private boolean cancelled;

    private Waiting(TimerTask task) {
      this.task = task;
    }

    private synchronized void begin(ScheduledThreadPoolExecutor on, long nanos) {
      dueNanos = System.nanoTime() + nanos;
      future = on.schedule(this, nanos, TimeUnit.NANOSECONDS);
    }

    /** Whether it does not come by itself any more, though nobody has cancelled it. */
    private synchronized boolean takeBack() {
      return !begun && !cancelled && future != null && future.cancel(false);
    }

    @Override
    public void run() {
      synchronized (this) {
        if (begun || cancelled) {
          return;
        }
        begun = true;
      }
      pace.late(System.nanoTime() - dueNanos);
      running = Thread.currentThread();
      try {
        task.run(this);
      } catch (Throwable e) { // the next one comes all the same
        LOG.warn("a timer's task failed: {}", e.toString(), e);
      } finally {
        running = null;
      }
    }

    @Override
    public Timer timer() {
      return SleepingTimer.this;
    }

    @Override
    public TimerTask task() {
      return task;
    }

    @Override
    public synchronized boolean isExpired() {
      return begun;
    }

    @Override
    public synchronized boolean isCancelled() {
      return cancelled;
    }

    @Override
    public synchronized boolean cancel() {
      if (begun || cancelled) {
        return false;
      }
      cancelled = true;
      if (future != null) {
        future.cancel(false);
      }
      return true;
    }
  }
}
