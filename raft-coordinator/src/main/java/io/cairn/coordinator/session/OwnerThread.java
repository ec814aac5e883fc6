package io.cairn.coordinator.session;

import io.cairn.process.FaultHandler;
import io.cairn.process.health.ThreadWork;
import io.cairn.process.threads.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The single thread that runs all sessions. If a task throws, the coordinator halts, because the
 * sessions' state may be inconsistent.
 */
final class OwnerThread implements Executor, AutoCloseable {
  private static final long STOP_MILLIS = 2_000;

  private final ScheduledExecutorService executor;
  private final FaultHandler faults;
  private final ThreadWork work = new ThreadWork();

  OwnerThread(FaultHandler faults) {
    this.faults = faults;
    this.executor = Executors.newSingleThreadScheduledExecutor(Daemons.named("sessions"));
  }

  /** Runs the task after all earlier ones. After this thread is closed, the task is dropped. */
  @Override
  public void execute(Runnable task) {
    try {
      executor.execute(guarded(task));
    } catch (RejectedExecutionException closed) {
      // the coordinator is stopping
    }
  }

  ThreadWork work() {
    return work;
  }

  void every(long millis, Runnable task) {
    var unused =
        executor.scheduleWithFixedDelay(guarded(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    Daemons.stop(executor, STOP_MILLIS);
  }

  private Runnable guarded(Runnable task) {
    return () -> {
      try {
        work.run(task);
      } catch (RuntimeException | Error broken) {
        faults.halt("the sessions' thread failed: " + broken, broken);
      }
    };
  }
}
