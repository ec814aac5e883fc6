package io.cairn.coordinator.replication;

import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.model.ClusterState;

/**
 * Is notified of each batch of events that this replica applies. A batch is the content of one Raft
 * log entry. The batches that are replayed when the replica starts are reported too.
 *
 * <p>The methods are called on the apply thread, in log order. They must not block, and should only
 * enqueue work. Batches that are covered by a loaded snapshot are not reported individually. {@link
 * #onReplaced} is called instead.
 */
@FunctionalInterface
public interface AppliedListener {
  /** Called after a batch has been applied, and before the futures of its proposers complete. */
  void onApplied(Applied applied);

  /**
   * Called after a snapshot has replaced the whole state. That happens at start-up, and when the
   * leader sends a snapshot.
   */
  default void onReplaced(long index, ClusterState state) {}

  /**
   * One applied batch.
   *
   * @param index the batch's index in the log
   * @param term the term of the leader that proposed the batch
   * @param before the state before the batch
   * @param batch the events that were applied
   * @param step the resulting state and the individual changes
   */
  record Applied(long index, Term term, ClusterState before, Batch batch, Step step) {
    /** Returns the state after the batch. */
    public ClusterState after() {
      return step.next();
    }
  }
}
