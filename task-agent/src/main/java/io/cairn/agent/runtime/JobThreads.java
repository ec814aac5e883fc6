package io.cairn.agent.runtime;

import io.cairn.agent.Stacks;
import java.util.Arrays;

/**
 * Tracks the threads that run the tasks of one attempt, and all threads that those tasks start. A
 * process can have only on the order of ten thousand threads, and one job must not use them all up.
 * This class is thread-safe.
 */
final class JobThreads {
  /**
   * The maximum number of threads of one attempt, which is more than any sensible thread pool
   * needs. The agent checks the limit once a second.
   */
  static final int MOST = 5_000;

  private final ThreadGroup group;

  JobThreads(String attempt) {
    this.group = new ThreadGroup(attempt);
  }

  Thread make(Runnable work, String name) {
    Thread made = new Thread(group, work, name);
    made.setDaemon(true);
    return made;
  }

  boolean areTooMany() {
    return group.activeCount() > MOST;
  }

  /**
   * Interrupts the threads that are running the job's own code. Other threads, such as those of a
   * file system's client, are left alone because they may serve other jobs too.
   */
  void interrupt() {
    Thread[] all = new Thread[2 * group.activeCount()];
    int count = group.enumerate(all);
    for (Thread thread : Arrays.copyOf(all, count)) {
      if (Arrays.stream(thread.getStackTrace()).anyMatch(Stacks::isOfJob)) {
        thread.interrupt();
      }
    }
  }
}
