package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.cairn.process.threads.Daemons;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A jraft timer whose thread sleeps until a task is due. It replaces jraft's own timer, which wakes
 * a thousand times a second even when idle. That cost adds up, because each replica has five
 * timers. Each timer has a {@link Pace}, a policy that can override the delays that jraft requests.
 *
 * <p>One thread runs all tasks. This class is thread-safe.
 */
final class SleepingTimer implements Timer {
  private static final Logger LOG = LoggerFactory.getLogger(SleepingTimer.class);

  private final ScheduledThreadPoolExecutor thread;
  private final Pace pace;
  private final CompletableFuture<?> released;
  private @Nullable Waiting newest;

  /** The timer's thread while it is running a task, otherwise null. */
  private volatile @Nullable Thread running;

  /** The reason why the pace is asked for a delay. */
  enum Occasion {
    /** The timer is being started or reset. */
    BEGINS,
    /** The task has just run and is being scheduled again. */
    REPEATED,
    /** The task is already scheduled, but the pace has changed. */
    CHANGED
  }

  /** Decides the delay of each task. Any thread may call it. */
  interface Pace {
    /** Uses the delays that jraft requests. */
    Pace AS_ASKED = (askedNanos, occasion) -> askedNanos;

    /** Returns the delay of the next task. */
    long nanos(long askedNanos, Occasion occasion);

    /** Reports by how much a task started later than scheduled. */
    default void late(long nanos) {}
  }

  SleepingTimer(String name, Pace pace) {
    this(name, pace, CompletableFuture.completedFuture(true));
  }

  /** Creates a timer that runs no task before {@code released} has completed. */
  SleepingTimer(String name, Pace pace, CompletableFuture<?> released) {
    this.released = released;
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

  /** Reschedules the waiting task with a new delay from the pace. */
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

  /** A scheduled task. Its own lock guards its state. */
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

    /**
     * Unschedules the task so that it can be rescheduled. Returns false if the task has already
     * begun or has been cancelled.
     */
    private synchronized boolean takeBack() {
      return !begun && !cancelled && future != null && future.cancel(false);
    }

    @Override
    public void run() {
      if (!released.isDone()) {
        var unused = released.thenRunAsync(this, thread);
        return;
      }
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
      } catch (Throwable e) { // Keep the timer alive for later tasks.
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
