package io.cairn.agent.app;

import io.cairn.process.FaultHandler;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * A single thread that the agent cannot work without, such as the one that makes its decisions. An
 * exception on this thread is a broken invariant, so it goes to the fault handler instead of
 * vanishing in a future. Tasks that are submitted after the shutdown are dropped.
 */
final class AgentThread extends ScheduledThreadPoolExecutor {

  private final String name;
  private final FaultHandler faults;

  AgentThread(String name, FaultHandler faults) {
    super(1, task -> new Thread(task, name), new DiscardPolicy());
    this.name = name;
    this.faults = faults;
    setRemoveOnCancelPolicy(true);
    setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
    super.afterExecute(task, thrown);
    Throwable failure = thrown;
    if (failure == null && task instanceof Future<?> future && future.isDone()) {
      failure = failureOf(future);
    }
    if (failure != null) {
      faults.halt("the thread '" + name + "' failed: " + failure, failure);
    }
  }

  private static @Nullable Throwable failureOf(Future<?> future) {
    try {
      future.get();
      return null;
    } catch (ExecutionException e) {
      return e.getCause();
    } catch (CancellationException e) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }
}
