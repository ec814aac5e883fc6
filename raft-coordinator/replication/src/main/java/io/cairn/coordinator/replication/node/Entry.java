package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A batch of proposals that the leader has submitted as one log entry. It is also the entry's jraft
 * callback. On success the state machine calls {@link #applied}, and on failure jraft calls {@link
 * #run} with an error.
 */
record Entry(
    Proposer proposer,
    Term term,
    List<Proposal> proposals,
    Batch batch,
    int bytes,
    AtomicBoolean ended)
    implements Closure {

  /**
   * Returns whether the batch consists only of checkpoint acks. The leader can apply such a batch
   * directly from memory. For any other batch, the leader decodes the entry's bytes just as the
   * followers do. The reason is that text from users might change when it is encoded as UTF-8, and
   * all replicas must apply the same text.
   */
  boolean isAcks() {
    return batch.events().stream().allMatch(CheckpointEvent.Acked.class::isInstance);
  }

  /**
   * Returns whether this is the first entry of its term. The leader may act only after it has
   * applied that entry.
   */
  boolean isOpening() {
    return proposals.get(0).opening();
  }

  /**
   * Reports that the entry was applied. The apply thread calls this method after it has notified
   * the listeners of the replicated state.
   */
  void applied(List<Outcome> outcomes) {
    if (ended.compareAndSet(false, true)) {
      proposer.onApplied(this, outcomes);
    }
  }

  /** Reports that the entry was rejected or leadership was lost. jraft calls this on any thread. */
  @Override
  public void run(Status status) {
    if (!status.isOk() && ended.compareAndSet(false, true)) {
      proposer.onFailed(this, status);
    }
  }
}
