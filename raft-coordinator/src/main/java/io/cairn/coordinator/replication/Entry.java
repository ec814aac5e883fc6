package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.cairn.coordinator.checkpoint.event.Batch;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A batch of proposals on its way through the log. jraft hands it back as the entry's closure:
 * either the state machine calls {@link #applied}, or jraft calls {@link #run} with an error.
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
   * Whether all of the batch is acks: then its bytes say exactly the same and need not be read
   * again. Texts of people might come back changed from UTF-8, so others are read as the followers
   * read them.
   */
  boolean isAcks() {
    return batch.events().stream().allMatch(Event.Acked.class::isInstance);
  }

  /** Whether this is the first entry of its term, which makes the leader ready. */
  boolean isOpening() {
    return proposals.get(0).opening();
  }

  /** On the apply thread, after the listeners were told. */
  void applied(List<Outcome> outcomes) {
    if (ended.compareAndSet(false, true)) {
      proposer.onApplied(this, outcomes);
    }
  }

  /** By jraft, on any thread, when the entry was refused or leadership was lost. */
  @Override
  public void run(Status status) {
    if (!status.isOk() && ended.compareAndSet(false, true)) {
      proposer.onFailed(this, status);
    }
  }
}
