package io.cairn.agent.threads;

import io.cairn.process.FaultHandler;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A bounded pool of daemon threads for blocking work. Each work item must itself handle expected
 * errors, such as I/O failures. Any exception that escapes halts the agent, because other code
 * would wait forever for the unfinished work.
 */
public final class WorkerPool extends ThreadPoolExecutor {

  /**
   * The maximum number of queued work items. This is ample for the deletions and receipt writes of
   * 1,000 tasks over several checkpoints.
   */
  private static final int MAX_WAITING = 16_384;

  public WorkerPool(String name, int threads, FaultHandler faults) {
    super(
        threads,
        threads,
        30,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(MAX_WAITING),
        threads(name, faults),
        new CallerRunsPolicy());
    allowCoreThreadTimeOut(true);
  }

  /**
   * Creates the thread factory. A job's thread may trigger the creation of a pool thread. The new
   * thread must not inherit the job's thread group, class loader or thread-local values.
   */
  private static ThreadFactory threads(String name, FaultHandler faults) {
    AtomicInteger number = new AtomicInteger();
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    return task -> {
      Thread thread = new Thread(group, task, name + "-" + number.incrementAndGet(), 0, false);
      thread.setContextClassLoader(WorkerPool.class.getClassLoader());
      thread.setDaemon(true);
      thread.setUncaughtExceptionHandler((t, e) -> AgentThread.halt(faults, t.getName(), e));
      return thread;
    };
  }
}
