package io.cairn.agent.task;

/** Wraps an exception that a task's code has thrown, and identifies that task. */
public final class TaskException extends Exception {
  private static final long serialVersionUID = 1L;
  private final int task;

  /**
   * Wraps an exception from the task's user code, or from the runtime code that serves the task.
   */
  public TaskException(int task, Throwable thrown) {
    // The message is null so that the cause's toString(), which is user code, is not called.
    super(null, thrown, false, false);
    this.task = task;
  }

  /** Returns the failed task's number in the job. */
  public int task() {
    return task;
  }
}
