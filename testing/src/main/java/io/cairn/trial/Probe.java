package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.TaskContext;

/**
 * Observes or steers the job's code during one run of a {@link JobTrial}. {@link CodeProxy} calls
 * the methods on the threads of the tasks, so an implementation must be thread-safe.
 */
interface Probe {

  /** One parallel instance of an operator. */
  record Task(String operator, int instance) {}

  /** Is called before each stage of a {@link VersionRun}. The first stage has the number 1. */
  default void starting(int stage) {}

  /** Returns the plan that an attempt runs in place of the job's own. */
  default JobPlan plan(JobPlan plan) {
    return plan;
  }

  /**
   * Is called before the code calls a method of its context, for example to declare a state.
   *
   * @param arguments the arguments of that call, which the probe may replace
   */
  default void declaring(Task task, TaskContext context, String method, Object[] arguments) {}

  /** Returns whether a source must skip its next poll. */
  default boolean pausesSource(Task task) {
    return false;
  }

  /** Is called before each call to the code. It may block the task. */
  default void calling(Task task, String method) {}

  /** Is called before an operator processes a record. */
  default void reading(Task task, Object record, long timestampMillis) {}

  /**
   * Is called before a timer fires.
   *
   * @param timer the timer's name, or the empty string if it has none
   */
  default void firing(Task task, String timer, long atMillis) {}

  /** Is called before the runtime gets an emitted record. */
  default void emitting(Task task, Port port, Object record) {}

  /** Is called after the runtime and the rest of the operator chain have taken that record. */
  default void emitted(Task task, Port port, Object record) {}

  /** Is called with the bytes that the method {@code snapshot} of the code has returned. */
  default void snapshotTaken(Task task, byte[] bytes) {}
}
