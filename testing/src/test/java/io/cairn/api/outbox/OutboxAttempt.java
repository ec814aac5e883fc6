package io.cairn.api.outbox;

import io.cairn.api.Serializers;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One attempt of one task of an outbox, with its state in memory and a clock that a test sets. */
final class OutboxAttempt {
  final Outbox<String, String> outbox;
  long nanos;
  final FakeTaskContext context;

  private final List<byte[]> complete = new ArrayList<>();
  private boolean restored;

  OutboxAttempt(MemoryStore.Place store, FakeTaskContext context) {
    this.context = context.inOperator("out").inCluster("");
    this.outbox =
        new Outbox<>(record -> record, Serializers.string(), new MemoryStore(store), () -> nanos);
  }

  static OutboxAttempt open(MemoryStore.Place store, long job, long attempt, FakeTaskState from)
      throws Exception {
    return new OutboxAttempt(
            store, new FakeTaskContext().inJob(job).inAttempt(attempt).restoring(from))
        .open();
  }

  OutboxAttempt open() throws Exception {
    outbox.open(context);
    return this;
  }

  /** Stages records and takes a snapshot that never completes, as that of a savepoint. */
  FakeTaskState savepoint(String... records) throws Exception {
    for (String record : records) {
      outbox.write(record);
    }
    var unused = outbox.prepare(1);
    return context.checkpoint();
  }

  /** Stages records and completes a checkpoint. Nothing is delivered yet. */
  FakeTaskState checkpoint(String... records) throws Exception {
    for (String record : records) {
      outbox.write(record);
    }
    Optional<byte[]> transaction = outbox.prepare(1);
    transaction.ifPresent(outbox::willCommit);
    transaction.ifPresent(complete::add);
    return context.checkpoint();
  }

  /** Makes the calls that are due; one that fails stays due. */
  void deliver() throws Exception {
    if (!restored) {
      outbox.restore(List.of());
      restored = true;
    }
    while (!complete.isEmpty()) {
      outbox.commit(complete.get(0));
      complete.remove(0);
    }
  }
}
