package io.cairn.trial;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import java.util.Map;
import java.util.TreeMap;

/**
 * One version of a job.
 *
 * @param arguments the arguments in which this version differs from the trial's
 * @param loader the context class loader of the threads that run this version
 */
record Version(Job job, Map<String, String> arguments, ClassLoader loader) {

  /** Returns the version of a job that runs with the trial's arguments and class loader. */
  static Version of(Job job) {
    return new Version(job, Map.of(), Thread.currentThread().getContextClassLoader());
  }

  /** Returns the arguments of this version in a run. */
  JobArguments argumentsIn(Map<String, String> run) {
    Map<String, String> all = new TreeMap<>(run);
    all.putAll(arguments);
    return JobArguments.of(all);
  }

  interface Work<T> {
    T run() throws Exception;
  }

  /** Does some work with this version's context class loader, which new threads inherit. */
  <T> T within(Work<T> work) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return work.run();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
