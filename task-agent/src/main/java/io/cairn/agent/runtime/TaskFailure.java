package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.Thrown;
import io.cairn.api.files.BrokenLineException;
import io.cairn.storage.state.IncompatibleStateException;
import org.jspecify.annotations.Nullable;

/**
 * Describes why a task has failed. The tasks that were deployed together with it then fail too.
 *
 * @param task the task's number, or -1 if no task caused the failure
 * @param reason one short human-readable line, without the task's name
 * @param thrown a copy of the exception with its stack trace, or null if there is none
 * @param consequence whether the task failed only because it lost contact with another task;
 *     another agent may then know the real cause
 * @param incurable whether every restart would fail in the same way
 */
public record TaskFailure(
    int task, String reason, @Nullable Exception thrown, boolean consequence, boolean incurable) {
  /** Returns the failure for an exception that the job's code has thrown. */
  static TaskFailure of(int task, Throwable thrown, boolean consequence) {
    return new TaskFailure(
        task,
        reasonOf(thrown),
        Thrown.copyOf(thrown),
        consequence,
        Thrown.isCausedBy(thrown, IncompatibleStateException.class));
  }

  /**
   * Returns the failure's reason. The content of a bad record is left out, because every user who
   * may view the job can see the reason.
   */
  public static String reasonOf(Throwable thrown) {
    if (thrown instanceof BrokenLineException broken) {
      return "BrokenLineException: " + OneLine.of(broken.withoutValues());
    }
    boolean bare = thrown.getClass() == InterruptedException.class && thrown.getMessage() == null;
    return bare
        ? "InterruptedException: the job's own code interrupted the task"
        : OneLine.of(thrown);
  }

  /**
   * Returns the reason, including the content of a bad record if one caused the failure. This form
   * is for people who run a job locally.
   */
  public String reasonWithValues() {
    return thrown != null && reason.startsWith("BrokenLineException: ")
        ? String.valueOf(thrown.getMessage())
        : reason;
  }

  /** Creates a failure that no exception of the job's code has caused. */
  public TaskFailure(int task, String reason, boolean consequence) {
    this(task, reason, null, consequence, false);
  }
}
