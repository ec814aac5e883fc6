package io.cairn.agent.code;

import org.jspecify.annotations.Nullable;

/** Thrown if the tasks of a job cannot be deployed on this agent. The message is shown to users. */
public final class DeploymentException extends Exception {
  /** Means that no single task caused the failure. */
  static final int NO_TASK = -1;

  private static final long serialVersionUID = 1L;

  private final int task;
  private final long damagedCheckpoint;
  private boolean fatal;

  public DeploymentException(String message) {
    this(message, null, NO_TASK, 0);
  }

  public DeploymentException(String message, Throwable cause) {
    this(message, cause, NO_TASK, 0);
  }

  /**
   * Creates the exception for a task that cannot be restored.
   *
   * @param task the number of the task that cannot be restored
   * @param damagedCheckpoint the checkpoint's id if its files are certainly damaged, or 0 if a
   *     retry may succeed
   */
  public DeploymentException(
      String message, @Nullable Throwable cause, int task, long damagedCheckpoint) {
    super(message, cause);
    this.task = task;
    this.damagedCheckpoint = damagedCheckpoint;
  }

  public int task() {
    return task;
  }

  public long damagedCheckpoint() {
    return damagedCheckpoint;
  }

  /** Returns an exception after which the job is not restarted, because no agent can run it. */
  static DeploymentException forGood(String message) {
    DeploymentException failure = new DeploymentException(message);
    failure.fatal = true;
    return failure;
  }

  public boolean isFatal() {
    return fatal;
  }
}
