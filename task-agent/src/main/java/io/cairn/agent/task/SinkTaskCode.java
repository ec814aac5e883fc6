package io.cairn.agent.task;

import io.cairn.api.Sink;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import io.cairn.api.bare.SinkGate;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Sink} in a task, with a two-phase commit. The sink prepares a transaction at each
 * barrier, and commits it when the checkpoint has completed.
 *
 * <p>A {@link SpoolingSink} calls its external system in the background, through {@link SinkCalls}.
 * Once a transaction's commit has been queued in {@code SinkCalls}, later snapshots no longer list
 * that transaction. This is safe for one of two reasons, depending on the sink. Either the snapshot
 * is acknowledged only after the queued calls have succeeded, or the sink's own state holds
 * everything that is needed to repeat those calls.
 */
public final class SinkTaskCode<T> implements RecordCode<T>, TapPoint.Watched<T> {
  private final Sink<T> sink;
  private final TaskContext context;
  private final OperatorStateStore state;
  private final long restoredCheckpoint;
  private final LongConsumer onCommitted;
  private final PreparedTransactions prepared = new PreparedTransactions();

  /**
   * Runs the background calls of a {@link SpoolingSink}. If this is null, the task's thread makes
   * all calls itself.
   */
  private final @Nullable SinkCalls calls;

  /** Whether a snapshot is acknowledged only after the queued background calls have succeeded. */
  private boolean delaying = true;

  private Persisting persisting = transaction -> {};
  private Function<SinkGate.Sinks, @Nullable SinkGate> gates = sinks -> null;

  /** The gate that all calls pass, or null if the sink fences its older attempts itself. */
  private volatile @Nullable SinkGate gate;

  private long committed;

  /** Whether the sink has got records since it last prepared a transaction. */
  private boolean written;

  private @Nullable Consumer<T> watcher;

  /**
   * Makes a prepared transaction durable in the external system. This is needed for sinks that
   * first write to the agent's disk.
   */
  private interface Persisting {
    void persist(byte[] transaction) throws Exception;
  }

  /**
   * The resources that a {@link SpoolingSink} needs to work in the background.
   *
   * @param spool the local directory to which the sink writes first
   * @param calls the queue for the sink's calls to its external system
   */
  public record Spooling(Path spool, SinkCalls calls) {}

  /**
   * Creates the sink, but does not open it. The sink does all its work on the task's thread.
   *
   * @param restoredCheckpoint the checkpoint from which the state was restored, or 0 if there is
   *     none
   * @param onCommitted receives the id of the checkpoint up to which all output is committed
   */
  public SinkTaskCode(
      Supplier<? extends Sink<T>> code,
      TaskContext context,
      OperatorStateStore state,
      long restoredCheckpoint,
      LongConsumer onCommitted) {
    this(code, context, state, restoredCheckpoint, onCommitted, Optional.empty());
  }

  /**
   * Creates the sink, but does not open it. If the sink is a {@link SpoolingSink} and {@code
   * resources} is present, the sink calls its external system in the background.
   */
  public SinkTaskCode(
      Supplier<? extends Sink<T>> code,
      TaskContext context,
      OperatorStateStore state,
      long restoredCheckpoint,
      LongConsumer onCommitted,
      Optional<Spooling> resources) {
    this.sink = code.get();
    this.calls =
        sink instanceof SpoolingSink<T> spooling && resources.isPresent()
            ? spool(spooling, resources.get())
            : null;
    this.context = context;
    this.state = state;
    this.restoredCheckpoint = restoredCheckpoint;
    this.onCommitted = onCommitted;
  }

  /** Sets where a sink without fencing gets its gate. Call this method before {@link #open}. */
  public void guardBy(Function<SinkGate.Sinks, @Nullable SinkGate> source) {
    gates = source;
  }

  private void guarded(SinkCalls.Call call) throws Exception {
    SinkGate passed = gate;
    if (passed == null) {
      call.run();
      return;
    }
    passed.enter();
    try {
      call.run();
    } finally {
      passed.exit();
    }
  }

  private void outside(SinkCalls.Call call) throws Exception {
    if (calls == null) {
      guarded(call);
    } else {
      calls.add(() -> guarded(call));
    }
  }

  private SinkCalls spool(SpoolingSink<T> spooling, Spooling resources) {
    persisting = spooling::persist;
    delaying = spooling.delaysCheckpoints();
    SinkCalls background = resources.calls();
    background.watch(spooling::deliveryProgress);
    spooling.spoolTo(
        resources.spool(), batch -> background.add(() -> guarded(() -> spooling.persist(batch))));
    return background;
  }

  @Override
  public void open() throws Exception {
    gate = sink.isFenced() ? null : gates.apply(sink::close);
    guarded(() -> sink.open(context));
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
  public void watch(@Nullable Consumer<T> next) {
    watcher = next;
  }

  @Override
  public void record(T record) throws Exception {
    written = true;
    Consumer<T> watching = watcher;
    if (watching != null) {
      watching.accept(record);
    }
    if (gate == null) {
      sink.write(record);
    } else {
      guarded(() -> sink.write(record));
    }
  }

  /**
   * Returns whether a transactional sink keeps records for a later checkpoint, as one that fills
   * files may.
   */
  boolean holdsOutput() {
    return written && sink.isFenced();
  }

  @Override
  public void endOfInput() {}

  @Override
  public void prepare(long checkpointId) throws Exception {
    guarded(() -> prepareTransaction(checkpointId));
    keep();
  }

  private void prepareTransaction(long checkpointId) throws Exception {
    Optional<byte[]> transaction = sink.prepare(checkpointId);
    if (transaction.isPresent()) {
      written = false;
      prepared.add(checkpointId, transaction.get());
      outside(() -> persisting.persist(transaction.get()));
    }
  }

  @Override
  public CompletableFuture<Void> outside() {
    return calls == null || !delaying ? CompletableFuture.completedFuture(null) : calls.done();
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
    sink.commit(transaction); // COMMIT POINT: the output becomes visible and cannot be withdrawn.
    Failpoint.AFTER_SINK_COMMIT.reached();
  }

  @Override
  public void close() throws Exception {
    if (calls != null) {
      calls.close();
    }
    SinkGate passed = gate;
    if (passed == null) {
      sink.close();
    } else {
      passed.closeSinks();
    }
  }
}
