package io.cairn.process.logging;

import org.jspecify.annotations.Nullable;

/**
 * Marks the class loader of a job, so that log lines can be attributed to that job. Every thread of
 * the job has this loader or a descendant of it as its context class loader. That includes threads
 * which the job's own code has started.
 */
public interface JobCodeLoader {

  /** Returns the id of the job. */
  long jobId();

  /**
   * Returns the job class loader of the current thread, or null if the thread belongs to no job.
   */
  static @Nullable JobCodeLoader ofThisThread() {
    ClassLoader at = Thread.currentThread().getContextClassLoader();
    while (at != null) {
      if (at instanceof JobCodeLoader found) {
        return found;
      }
      at = at.getParent();
    }
    return null;
  }
}
