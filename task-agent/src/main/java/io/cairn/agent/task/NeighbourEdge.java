package io.cairn.agent.task;

import io.cairn.agent.task.exchange.RecordCopier;
import java.io.IOException;

/**
 * Passes records to a downstream operator in the same operator chain, by a direct method call. That
 * operator is called the neighbour.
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
   * Creates an edge to a task of the same chain.
   *
   * @param task the receiving task's number in the job
   * @param stage the receiving task's position in the chain
   */
  public NeighbourEdge(
      int task, int stage, Receiver<T> receiver, RecordCopier<T> copier, Chain chain) {
    this.task = task;
    this.stage = stage;
    this.receiver = receiver;
    this.copier = copier;
    this.chain = chain;
  }

  /**
   * Copies a record and passes it to the neighbour. An exception from the neighbour's code fails
   * the neighbour's task, even if the caller catches it.
   */
  void accept(T record) throws IOException, TaskException {
    deliver(copy(record));
  }

  /**
   * Returns the neighbour's copy of a record. This is the first half of {@link #accept}, and has no
   * effect on the neighbour.
   */
  T copy(T record) throws IOException {
    return copier.copy(record);
  }

  /** Passes a copied record to the neighbour. This is the second half of {@link #accept}. */
  void deliver(T own) throws TaskException {
    TaskTimes times = chain.times();
    int before = times.pass(stage);
    try {
      receiver.record(own);
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(task, e);
    }
    times.pass(before);
    chain.blame().check(task);
  }
}
