package io.cairn.flink.adapter.task;

import io.cairn.flink.adapter.control.ControlClient;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.StateMigrationException;
import org.jspecify.annotations.Nullable;

/**
 * The operators of a subtask while they are open. This class gives their input, their mail and
 * their interrupted timers their turns. Only the task's thread may use it.
 */
final class OpenChain {
  private final SubtaskEnvironment environment;
  private final SteppedStreamTask task;
  private final Mailbox mailbox;
  private final ControlClient control;
  private @Nullable NetworkInputs inputs;

  /** Whether a message has arrived since the last call of {@link #continueTimers}. */
  private boolean received;

  private OpenChain(SubtaskEnvironment environment, SteppedStreamTask task) {
    this.environment = environment;
    this.task = task;
    mailbox = environment.mailbox();
    control = environment.wiring().control();
  }

  /** Takes over an environment. If this method fails, it closes the environment. */
  static OpenChain create(SubtaskEnvironment environment) throws Exception {
    try {
      return new OpenChain(environment, SteppedStreamTask.create(environment));
    } catch (Exception | Error e) {
      IOUtils.closeQuietly(environment::close);
      throw e;
    }
  }

  /** Opens the operators. If that fails, the caller must {@link #abort} them. */
  void open(boolean onlyToCommit) throws Exception {
    try {
      task.open(onlyToCommit);
    } catch (Exception e) {
      // Flink wraps the reason why state does not fit in several exceptions that say nothing.
      throw ExceptionUtils.findThrowable(e, StateMigrationException.class)
          .map(Exception.class::cast)
          .orElse(e);
    }
    inputs = task.input() instanceof NetworkInputs network ? network : null;
  }

  SubtaskEnvironment environment() {
    return environment;
  }

  SteppedStreamTask task() {
    return task;
  }

  /** Returns the inputs from other subtasks, or null if the chain begins with a source. */
  @Nullable NetworkInputs inputs() {
    return inputs;
  }

  /**
   * Returns whether operators whose input has ended have been given nothing since their restore. An
   * operator with several inputs has been told of the end of every input but the last.
   */
  boolean isUnchanged() {
    return !task.input().hasEmitted() && (inputs == null || inputs.inputCount() == 1);
  }

  /** While timers are interrupted, input is read only to reach a checkpoint's barrier. */
  boolean acceptsInput() {
    return !mailbox.hasRemainingTimers() || (mailbox.timersYield() && control.awaitsBarrier());
  }

  void beforeMessage(boolean runsMail) throws Exception {
    received = true;
    if (runsMail && mailbox.mayRun()) {
      task.runMail();
    }
  }

  /** Runs mail and reads from a source. Returns whether there is more to do at once. */
  boolean work(int budget, boolean reads) throws Exception {
    return mailbox.mayRun() && task.work(budget, reads);
  }

  /** Fires interrupted timers unless a barrier is near, and returns whether there were any. */
  boolean continueTimers() throws Exception {
    boolean reachesForBarrier = received && control.awaitsBarrier();
    received = false;
    if (!mailbox.hasRemainingTimers()) {
      return false;
    }
    mailbox.checkFailure();
    if (!reachesForBarrier) {
      mailbox.continueTimers();
    }
    return true;
  }

  void backpressured(boolean runsMail) throws Exception {
    task.backpressured(runsMail && mailbox.mayRun());
  }

  /** Releases what the closed operators have used. */
  void release() throws Exception {
    environment.close();
  }

  /** Closes the operators in whatever state they are. */
  void abort() throws Exception {
    // The task is stopped by an interrupt, which must not break off the closing of the operators.
    boolean interrupted = Thread.interrupted();
    try {
      IOUtils.closeAll(task::abort, this::release);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
