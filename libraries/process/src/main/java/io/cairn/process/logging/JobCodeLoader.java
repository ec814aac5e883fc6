package io.cairn.process.logging;

import org.jspecify.annotations.Nullable;

/**
 * Implemented by the class loader of a job, so that log lines can be attributed to that job. In
 * every thread of the job, the context class loader is either the job's loader or one of its
 * descendants. This is also true of threads that the job's own code has started.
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
