package io.cairn.agent.task;

import java.util.function.BooleanSupplier;

/**
 * Holds what the tasks of an operator chain share while they process records: the first failure and
 * the time measurements. Only the chain's thread may use this class.
 */
public final class Chain {
  private final Blame blame;
  private final TaskTimes times;

  /**
   * Creates the shared state of a chain that has not failed.
   *
   * @param interrupted returns whether the chain was asked to stop, or user code has interrupted
   *     the chain's thread
   */
  public Chain(BooleanSupplier interrupted, TaskTimes times) {
    this.blame = new Blame(interrupted);
    this.times = times;
  }

  public Blame blame() {
    return blame;
  }

  /** Returns the measurements of how much time each operator of the chain takes. */
  public TaskTimes times() {
    return times;
  }
}
