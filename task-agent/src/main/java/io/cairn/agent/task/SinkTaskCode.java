package io.cairn.agent.task;

import io.cairn.api.Sink;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.state.OperatorStateStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link Sink} through its two phases. What it has to do outside are {@link SinkCalls}: a
 * snapshot counts when those before it are done, or else holds all that they need; so it need not
 * name what they commit.
 */
public final class SinkTaskCode<T> implements RecordCode<T> {
  private final Sink<T> sink;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final long restoredCheckpoint;
  private final LongConsumer onCommitted;
  private final PreparedTransactions prepared = new PreparedTransactions();

  /** Of a {@link SpoolingSink}; null: everything is done at once, by the task's thread. */
  private final @Nullable SinkCalls errands;

  /** Whether a snapshot waits for them. */
  private boolean delaying = true;

  private Persisting persisting = transaction -> {};
  private long committed;

  /** The second half of preparing, for sinks that write on this disk first. */
  private interface Persisting {
    void persist(byte[] transaction) throws Exception;
  }

  /** Where a {@link SpoolingSink} writes, and who brings that to its place. */
  public record Beside(Path spool, SinkCalls errands) {}

  /**
   * Makes the user code's instance, which does everything on the task's thread; does not open it.
   *
   * @param restoredCheckpoint from which the state is; 0: none
   * @param onCommitted told the checkpoint up to which all is committed
   */
  public SinkTaskCode(
      Supplier<? extends Sink<T>> code,
      TaskContext context,
      OperatorStateStore state,
      long restoredCheckpoint,
      LongConsumer onCommitted) {
    this(code, context, state, restoredCheckpoint, onCommitted, Optional.empty());
  }

  /** The same, with what a {@link SpoolingSink} needs to do so beside the task's thread. */
  public SinkTaskCode(
      Supplier<? extends Sink<T>> code,
      TaskContext context,
      OperatorStateStore state,
      long restoredCheckpoint,
      LongConsumer onCommitted,
      Optional<Beside> beside) {
    this.sink = code.get();
    this.errands =
        sink instanceof SpoolingSink<T> spooling && beside.isPresent()
            ? spool(spooling, beside.get())
            : null;
    this.context = context;
    this.state = state;
    this.restoredCheckpoint = restoredCheckpoint;
    this.onCommitted = onCommitted;
  }

  private void outside(SinkCalls.Errand errand) throws Exception {
    if (errands == null) {
      errand.run();
    } else {
      errands.add(errand);
    }
  }

  private SinkCalls spool(SpoolingSink<T> spooling, Beside beside) {
    persisting = spooling::persist;
    delaying = spooling.delaysCheckpoints();
    SinkCalls late = beside.errands();
    late.watch(spooling::deliveryProgress);
    spooling.spoolTo(beside.spool(), part -> late.add(() -> spooling.persist(part)));
    return late;
  }

  @Override
  public void open() throws Exception {
    sink.open(context);
    List<byte[]> named = restored().all();
    outside(() -> sink.restore(named));
    keep();
  }

  @Override
  public void running() throws Exception {
    if (restoredCheckpoint > committed) {
      committed = restoredCheckpoint;
      outside(() -> onCommitted.accept(restoredCheckpoint));
    }
  }

  @Override
  public void record(T record) throws Exception {
    sink.write(record);
  }

  @Override
  public void endOfInput() {}

  @Override
  public void prepare(long checkpointId) throws Exception {
    Optional<byte[]> transaction = sink.prepare(checkpointId);
    if (transaction.isPresent()) {
      prepared.add(checkpointId, transaction.get());
      outside(() -> persisting.persist(transaction.get()));
    }
    keep();
  }

  @Override
  public CompletableFuture<Void> outside() {
    return errands == null || !delaying ? CompletableFuture.completedFuture(null) : errands.done();
  }

  private PreparedTransactions restored() throws IOException {
    List<byte[]> lists = state.getList(OperatorStateNames.PREPARED);
    return lists == null
        ? new PreparedTransactions()
        : PreparedTransactions.decode(lists, context::standsFor);
  }

  private void keep() throws IOException {
    byte[] list = prepared.encode(context.instance());
    state.putList(
        OperatorStateNames.PREPARED, OperatorStateStore.Redistribution.UNION, List.of(list));
  }

  @Override
  public void completed(long checkpointId) throws Exception {
    if (checkpointId <= committed) {
      return;
    }
    byte[] transaction = prepared.oldestUpTo(checkpointId);
    while (transaction != null) {
      byte[] oldest = transaction;
      if (sink instanceof SpoolingSink<T> spooling) {
        spooling.willCommit(oldest);
      }
      outside(() -> commit(oldest));
      prepared.removeOldest();
      transaction = prepared.oldestUpTo(checkpointId);
    }
    committed = checkpointId;
    outside(() -> onCommitted.accept(checkpointId));
  }

  private void commit(byte[] transaction) throws Exception {
    Failpoint.BEFORE_SINK_COMMIT.reached();
    sink.commit(transaction); // COMMIT POINT: others can see it, and it is never taken back.
    Failpoint.AFTER_SINK_COMMIT.reached();
  }

  @Override
  public void close() throws Exception {
    if (errands != null) {
      errands.close();
    }
    sink.close();
  }
}
