package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.Thrown;
import io.cairn.api.files.BrokenLineException;
import io.cairn.storage.state.IncompatibleStateException;
import org.jspecify.annotations.Nullable;

/**
 * Why a task, and with it the attempt, has failed.
 *
 * @param task the task's number; -1 if it was no task's doing
 * @param reason for people, in a short line: what was thrown; the task's name is told beside it
 * @param thrown a copy of that with its stack, for whoever debugs the job; null if there is none
 * @param consequence true if it merely shows that a peer went away: another agent may know better
 * @param incurable whether it would fail again however often it is tried
 */
public record TaskFailure(
    int task, String reason, @Nullable Exception thrown, boolean consequence, boolean incurable) {
  /** Of what the job's code has thrown. */
  static TaskFailure of(int task, Throwable thrown, boolean consequence) {
    return new TaskFailure(
        task,
        reasonOf(thrown),
        Thrown.copyOf(thrown),
        consequence,
        Thrown.isCausedBy(thrown, IncompatibleStateException.class));
  }

  /** Every viewer of the cluster sees the reason, so it leaves out the values of a bad line. */
  private static String reasonOf(Throwable thrown) {
    if (thrown instanceof BrokenLineException broken) {
      return "BrokenLineException: " + OneLine.of(broken.withoutValues());
    }
    boolean silent = thrown.getClass() == InterruptedException.class && thrown.getMessage() == null;
    return silent ? "InterruptedException: the job's own code interrupted it" : OneLine.of(thrown);
  }

  /** The reason for the person who runs the job in their own process, and may see its records. */
  public String reasonWithValues() {
    return thrown != null && reason.startsWith("BrokenLineException: ")
        ? String.valueOf(thrown.getMessage())
        : reason;
  }

  /** Nothing of the job's was thrown. */
  public TaskFailure(int task, String reason, boolean consequence) {
    this(task, reason, null, consequence, false);
  }
}
