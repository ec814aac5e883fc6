package io.cairn.agent.task;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which task of an operator chain failed first.
 *
 * <p>Chained operators call each other directly, so an exception passes through the code of the
 * upstream operators. The failure still belongs to the task that threw it, even if an upstream
 * operator catches the exception or throws another one.
 */
public final class Blame {
  private final BooleanSupplier interrupted;
  private volatile @Nullable TaskException first;

  /**
   * Creates an instance that has seen no failure.
   *
   * @param interrupted returns whether the chain was asked to stop, or user code has interrupted
   *     the chain's thread
   */
  Blame(BooleanSupplier interrupted) {
    this.interrupted = interrupted;
  }

  /**
   * Records a task's failure if it is the first one in the chain, and returns the first failure.
   */
  public TaskException of(int task, Throwable thrown) {
    TaskException known = first;
    if (known == null) {
      known = thrown instanceof TaskException inner ? inner : new TaskException(task, thrown);
      first = known;
    }
    return known;
  }

  /**
   * Checks the chain after a task's code has returned. Throws the first failure, even if user code
   * has caught it. An interrupt counts as a failure of the given task.
   */
  public void check(int task) throws TaskException {
    if (first != null) {
      throw first;
    }
    if (interrupted.getAsBoolean()) {
      throw of(task, new InterruptedException());
    }
  }
}
