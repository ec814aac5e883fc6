package io.cairn.agent.task;

import java.io.IOException;

/**
 * The way from an operator to the next one of its chain: a call.
 *
 * @param <T> the record type
 */
public final class NeighbourEdge<T> {
  private final int task;
  private final int stage;
  private final Receiver<T> receiver;
  private final RecordCopier<T> copier;
  private final Chain chain;

  /**
   * Makes the way to an operator.
   *
   * @param task its number in the job
   * @param stage its place in the chain
   */
  public NeighbourEdge(
      int task, int stage, Receiver<T> receiver, RecordCopier<T> copier, Chain chain) {
    this.task = task;
    this.stage = stage;
    this.receiver = receiver;
    this.copier = copier;
    this.chain = chain;
  }

  /** What the neighbour's code throws is its failure, whatever the caller makes of it. */
  void accept(T record) throws IOException, TaskException {
    deliver(copy(record));
  }

  /** The first half of {@link #accept}, which the neighbour does not notice. */
  T copy(T record) throws IOException {
    return copier.copy(record);
  }

  /** The second half of {@link #accept}. */
  void deliver(T own) throws TaskException {
    TaskTimes times = chain.times();
    int before = times.pass(stage);
    try {
      receiver.record(own);
    } catch (Throwable e) { // user code may throw anything at all
      throw chain.blame().of(task, e);
    }
    times.pass(before);
    chain.blame().check(task);
  }
}
