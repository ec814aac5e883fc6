package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.StackTraces;
import io.cairn.agent.Thrown;
import io.cairn.api.bare.BareFailure;
import io.cairn.api.files.BrokenLineException;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.SafePhrases;
import io.cairn.storage.blob.StoreTrouble;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.List;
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
 * @param bare what a bare operator says about the failure, or null if it says nothing
 * @param isFatal whether the job must fail without a restart
 */
public record TaskFailure(
    int task,
    String reason,
    @Nullable Exception thrown,
    boolean consequence,
    boolean incurable,
    @Nullable BareFailure bare,
    boolean isFatal) {
  private static final String INTERRUPTED =
      "InterruptedException: the job's own code interrupted the task";

  /** Creates a failure about which no bare operator says anything. */
  public TaskFailure(
      int task, String reason, @Nullable Exception thrown, boolean consequence, boolean incurable) {
    this(task, reason, thrown, consequence, incurable, null, false);
  }

  /** Returns the failure that a bare operator has described. */
  static TaskFailure of(int task, BareFailure bare) {
    TaskFailure shown = of(task, bare.shown(), false);
    return new TaskFailure(
        task, shown.reason, shown.thrown, false, shown.incurable, bare, !bare.restartable());
  }

  /** Returns a copy after which the job is not restarted. */
  public TaskFailure forGood() {
    return new TaskFailure(task, reason, thrown, consequence, incurable, bare, true);
  }

  /** Returns the failure for an exception that the job's code has thrown. */
  static TaskFailure of(int task, Throwable thrown, boolean consequence) {
    Thrown.ByJob copy = Thrown.copyOf(thrown);
    String reason = reasonOf(thrown);
    // People should see a trouble that only a cause names, and so must a leader of 0.7.0.
    String trouble = copy.storeTrouble().map(StoreTrouble::cause).orElse("");
    return new TaskFailure(
        task,
        reason.contains(trouble) ? reason : trouble + ": " + reason,
        copy,
        consequence,
        Thrown.isCausedBy(thrown, IncompatibleStateException.class));
  }

  /**
   * Returns the failure's reason. The content of a bad record is left out, because the reason is
   * written to the Raft log.
   */
  public static String reasonOf(Throwable thrown) {
    if (thrown instanceof BrokenLineException broken) {
      return "BrokenLineException: " + OneLine.of(broken.withoutValues());
    }
    boolean bare = thrown.getClass() == InterruptedException.class && thrown.getMessage() == null;
    return bare ? INTERRUPTED : OneLine.of(thrown);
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

  /** Returns the reason with the marks of {@link PrivateText}. */
  public String markedReason() {
    if (thrown instanceof Thrown.ByJob copy) {
      return copy.safePhrases().plus(SafePhrases.of(List.of(INTERRUPTED))).mark(reason);
    }
    return thrown == null
        ? PrivateText.of(reason, List.of(0, reason.length()))
        : PrivateText.ofError(reason);
  }

  /** Returns whether a store is to blame. */
  public boolean isOfStore() {
    return thrown instanceof Thrown.ByJob copy && copy.storeTrouble().isPresent();
  }

  /** Returns the marked stack trace, or an empty string if there is none. */
  public String markedTrace() {
    return thrown instanceof Thrown.ByJob copy ? StackTraces.marked(copy) : "";
  }

  /**
   * Creates a failure that no exception has caused. Viewers see the whole reason, so it must not
   * quote a record or an exception.
   */
  public TaskFailure(int task, String reason, boolean consequence) {
    this(task, reason, null, consequence, false);
  }
}
