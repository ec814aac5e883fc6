package io.cairn.agent.threads;

import io.cairn.process.FaultHandler;
import io.cairn.process.health.ThreadWork;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * An executor with a single thread that is essential to the agent, such as the thread that makes
 * the agent's decisions. An exception on this thread means that an invariant is broken, so the
 * exception goes to the fault handler instead of vanishing in a future. Work that is submitted
 * after the shutdown is dropped.
 */
public final class AgentThread extends ScheduledThreadPoolExecutor {

  private final String name;
  private final FaultHandler faults;
  private final ThreadWork work = new ThreadWork();

  public AgentThread(String name, FaultHandler faults) {
    super(1, task -> new Thread(task, name), new DiscardPolicy());
    this.name = name;
    this.faults = faults;
    setRemoveOnCancelPolicy(true);
    setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  public ThreadWork work() {
    return work;
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    work.begin();
  }

  @Override
  protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
    super.afterExecute(task, thrown);
    work.end();
    Throwable failure = thrown;
    if (failure == null && task instanceof Future<?> future && future.isDone()) {
      failure = failureOf(future);
    }
    if (failure != null) {
      halt(faults, name, failure);
    }
  }

  /** Reports the failure of a thread, even if no memory is left for the message. */
  static void halt(FaultHandler faults, String thread, Throwable failure) {
    String what = thread;
    try {
      what = "the thread '" + thread + "' failed: " + failure;
    } finally {
      faults.halt(what, failure);
    }
  }

  private static @Nullable Throwable failureOf(Future<?> future) {
    try {
      future.get();
      return null;
    } catch (ExecutionException e) {
      return e.getCause();
    } catch (OutOfMemoryError e) { // There is no room to wrap the failure.
      return e;
    } catch (CancellationException e) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }
}
