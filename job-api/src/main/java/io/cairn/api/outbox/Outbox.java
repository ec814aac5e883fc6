package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.DeliveryProgress;
import io.cairn.api.Internal;
import io.cairn.api.OperatorState;
import io.cairn.api.Preflight;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A sink that writes records exactly once to a store with transactions. A transaction stays open
 * only while its records are being written. To write such a sink for a new store, implement {@link
 * OutboxStore}.
 *
 * <p>The sink first <em>stages</em> its records: it groups them into numbered <em>blocks</em> and
 * keeps these in the task's state, so they are part of each checkpoint. When a checkpoint is
 * complete, a background thread writes its blocks to the store in short transactions. Each
 * transaction also writes a <em>mark</em>, which is the number of its last block. After a failure,
 * the checkpoint contains all blocks that the store may lack, and the mark says which of them the
 * store has. No transaction waits for a checkpoint, so a delayed checkpoint cannot cause a timeout
 * or hold up the store's readers. The task and its checkpoints also continue while the store is
 * unavailable.
 *
 * <p>An <em>attempt</em> is one run of a task between two restarts, and an <em>outbox</em> is the
 * output of one attempt. Each outbox has a name that is never used again. A task that restores a
 * checkpoint first delivers the rest of each older outbox, under that outbox's name. So the output
 * of an older attempt arrives before that of a newer one. If the older outbox belongs to the same
 * job, the task then <em>seals</em> it, which means that the store accepts no further blocks of it.
 *
 * <p>A record that the store refuses is already in a checkpoint, so deploying new code cannot
 * correct it. The record goes to the job's {@linkplain io.cairn.api.JobBuilder#deadLetters
 * dead-letter sink}. If the job has no such sink, the task fails. A {@link
 * io.cairn.api.BadRecordPolicy} overrides this default.
 *
 * @param <T> the record type
 * @param <R> the type in which a record is staged
 */
public final class Outbox<T, R>
    implements SpoolingSink<T>, IdempotentWriter.Provider<T>, Preflight {
  /** Name of the state that holds the staged blocks and the last mark confirmed by the store. */
  private static final String STATE = "outbox";

  /** Name of the state that holds the order in which outboxes are delivered. */
  private static final String ORDER = "outbox-order";

  /**
   * The placeholder for a mark that is not known yet. The placeholder ensures that the stored list
   * of marks is never empty. An empty list can then only mean that a user has dropped the sink's
   * state.
   */
  private static final long NO_MARK = -1;

  /**
   * The name of an extra entry in the list of marks is this prefix plus the task's index. The entry
   * holds the number of consecutive bad records at the end of the delivered output. It keeps a
   * restart from resetting that count, which the policy for bad records limits.
   */
  private static final String BAD_IN_A_ROW = "bad-records/";

  /**
   * The name of an extra entry in the list of marks. The entry shows that the job has, or once had,
   * a dead-letter sink. The job's outboxes may then have {@linkplain Mark fine marks}, which can
   * point into the middle of a block.
   */
  private static final String FINE_MARKS = "fine-marks/";

  /**
   * An outbox without output delivers an empty block at this interval, so that its mark keeps
   * changing. A mark that has not changed for a day therefore belongs to no running job, and an
   * administrator may delete it. A store that searches a log for the mark finds it near the end.
   */
  private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** A block ends with the record that makes it at least this large. */
  static final int BLOCK_BYTES = 256 << 10;

  /**
   * The task pauses when this many blocks (4 GiB) from complete checkpoints are waiting for the
   * store. Blocks from incomplete checkpoints do not count, because a paused task could not
   * complete those checkpoints.
   */
  private static final long MOST_WAITING = 16_384;

  private final Staging<? super T, ? extends R> staged;
  private final Serializer<R> form;
  private final OutboxStore<R> store;
  private final BlockWriter<R> block;

  private final LongSupplier nanoClock;
  private final WaitingOutput waitingOutput;

  /** Outboxes of older attempts that are still to be sealed. Only {@code restore} changes it. */
  private final Set<String> unsealed = new TreeSet<>();

  /**
   * The older outboxes whose blocks are not yet included in the metrics of waiting output, each
   * with the number of its first block.
   */
  private final Map<String, Long> uncounted = new TreeMap<>();

  /** Outboxes that have been delivered completely. */
  private final Set<String> finished = ConcurrentHashMap.newKeySet();

  private @Nullable Opened opened;
  private Optional<DeadLetterWriter> deadLetters = Optional.empty();
  private boolean mayHaveFineMarks;

  /**
   * The number of the newest block. The next field holds what this number was at the last barrier.
   */
  private long newest;

  private long prepared;

  /** When the newest block was staged, or when the task opened if there is none. */
  private long stagedNanos;

  /** The number of the newest block whose checkpoint is complete. */
  private final AtomicLong complete = new AtomicLong();

  /**
   * Converts a record to the form in which it is staged.
   *
   * @param <T> the record type
   * @param <R> the type in which a record is staged
   */
  @FunctionalInterface
  public interface Staging<T, R> {
    R of(T record) throws IOException;
  }

  /**
   * The objects that exist once the task is open.
   *
   * @param name the name of this attempt's outbox
   * @param removed for each outbox, the last block that has been removed from the state
   * @param kept the marks at the last barrier
   */
  private record Opened(
      TaskContext context,
      String name,
      TaskBlocks blocks,
      Map<String, Long> removed,
      OperatorState<Map.Entry<String, Long>> kept,
      OperatorState<Succession.Entry> order,
      Succession succession,
      Delivery<?> delivery) {}

  /**
   * Creates the sink for one task. Nothing is opened before the task starts.
   *
   * @param staged converts a record to the form in which it is staged
   * @param form the serializer of staged records. Later versions of the job must be able to read
   *     what it writes.
   * @param store the store, which no other instance may use
   */
  public Outbox(Staging<? super T, ? extends R> staged, Serializer<R> form, OutboxStore<R> store) {
    this(staged, form, store, System::nanoTime);
  }

  Outbox(
      Staging<? super T, ? extends R> staged,
      Serializer<R> form,
      OutboxStore<R> store,
      LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.waitingOutput = new WaitingOutput(nanoClock);
    this.staged = staged;
    this.form = form;
    this.store = store;
    this.block = new BlockWriter<>(form);
  }

  /** Does nothing, because the output is already in the task's state. */
  @Override
  public void spoolTo(Path directory, Consumer<byte[]> whole) {}

  @Override
  public void persist(byte[] transaction) {}

  @Internal
  @Override
  public boolean isFenced() {
    return store.keepsMarks();
  }

  @Override
  public boolean delaysCheckpoints() {
    return false;
  }

  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    return Optional.of(waitingOutput.progress(store.describe()));
  }

  /**
   * Checks that staged output of the old version can be read. If the store implements {@link
   * Preflight}, its check runs too.
   */
  @Override
  public void preflight(TaskContext context) throws Exception {
    var unused = context.blocks(STATE, form.schema());
    if (store instanceof Preflight checked) {
      checked.preflight(context);
    }
  }

  @Override
  public void open(TaskContext context) throws Exception {
    TaskBlocks blocks = context.blocks(STATE, form.schema());
    OperatorState<Map.Entry<String, Long>> kept =
        context.operatorState(
            STATE,
            Serializers.pairOf(Serializers.string(), Serializers.longs()),
            OperatorState.Redistribution.UNION);
    Map<String, Long> removed = new ConcurrentHashMap<>();
    store.open(context);
    mayHaveFineMarks =
        context.deadLetterSink().isPresent()
            || kept.get().stream().anyMatch(entry -> entry.getKey().equals(FINE_MARKS));
    Delivery<R> delivery =
        new Delivery<>(
            context.operatorId(), store, blocks, refusals(context, kept.get()), waitingOutput);
    uncounted.putAll(blocks.series());
    uncounted.forEach(
        (outbox, first) -> {
          removed.put(outbox, first - 1);
          if (first > 1) { // Earlier blocks were removed, so the store had them.
            delivery.expect(outbox, first - 1);
          }
        });
    for (Map.Entry<String, Long> mark : kept.get()) {
      if (removed.containsKey(mark.getKey()) && mark.getValue() != NO_MARK) {
        delivery.expect(mark.getKey(), mark.getValue());
      }
    }
    OperatorState<Succession.Entry> order =
        context.operatorState(ORDER, Succession.SERIALIZER, OperatorState.Redistribution.UNION);
    String name = OutboxName.draw(context);
    store.begun(name);
    // If the state was dropped, the blocks of older outboxes are gone and must not be waited for.
    List<Succession.Entry> before = kept.get().isEmpty() ? List.of() : order.get();
    Succession succession = new Succession(name, before, removed.keySet());
    if (store.keepsMarks()) {
      unsealed.addAll(toSeal(context, before, removed.keySet()));
    }
    stagedNanos = nanoClock.getAsLong();
    opened = new Opened(context, name, blocks, removed, kept, order, succession, delivery);
  }

  private RefusedRecords<R> refusals(TaskContext context, List<Map.Entry<String, Long>> kept) {
    long inARow =
        kept.stream()
            .filter(entry -> entry.getKey().equals(BAD_IN_A_ROW + context.instance()))
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(0);
    Optional<BadRecordPolicy> chosen =
        store.hasChosenPolicy() ? Optional.of(store.badRecordPolicy()) : Optional.empty();
    deadLetters = DeadLetterWriter.of(context, chosen, store.takesDeadLetters());
    BadRecords policy =
        new BadRecords(
            context,
            chosen.orElse(BadRecords.defaultPolicy(deadLetters.isPresent())),
            store.takesDeadLetters() || deadLetters.isPresent());
    return new RefusedRecords<>(form, store::textOf, policy, deadLetters, inARow);
  }

  @Internal
  @Override
  public Optional<IdempotentWriter<T>> openIdempotentWriter(TaskContext context) throws Exception {
    if (!store.keepsMarks()) {
      return Optional.empty();
    }
    store.open(context);
    return Optional.of(new MarkedWriter<>(staged, store));
  }

  /**
   * Returns the outboxes that this task must seal. These are the outboxes whose blocks it holds.
   * They also include outboxes without any remaining blocks, if this task has replaced the task
   * that wrote them. An outbox of another job is never sealed, because that job may still be
   * running.
   */
  private static Set<String> toSeal(
      TaskContext context, List<Succession.Entry> restored, Set<String> withBlocks) {
    Set<String> outboxes = new TreeSet<>();
    for (Succession.Entry entry : restored) {
      if (entry.waiting() == 0 && OutboxName.isOfPredecessor(entry.outbox(), context)) {
        outboxes.add(entry.outbox());
      }
    }
    withBlocks.stream().filter(name -> OutboxName.isOfJob(name, context)).forEach(outboxes::add);
    return outboxes;
  }

  private Opened opened() {
    Opened open = opened;
    if (open == null) {
      throw new IllegalStateException("open was not called");
    }
    return open;
  }

  /** Delivers the blocks that older attempts have left in the state. The argument is not needed. */
  @Override
  public void restore(List<byte[]> ignored) throws Exception {
    Opened open = opened();
    uncounted.forEach(this::countAsWaiting);
    uncounted.clear();
    for (String outbox : open.succession().leftHere()) {
      inTurn(outbox, Long.MAX_VALUE);
      seal(outbox);
      open.succession().delivered(Set.of(outbox));
      finished.add(outbox);
    }
    for (String outbox : List.copyOf(unsealed)) {
      seal(outbox);
    }
    open.delivery().upTo(open.name(), 0);
  }

  private void countAsWaiting(String outbox, long first) {
    for (long number = first; ; number++) {
      byte[] restored = opened().blocks().get(outbox, number);
      if (restored == null) {
        return;
      }
      waitingOutput.waits(outbox, number, restored.length, BlockRecords.count(restored));
    }
  }

  private void seal(String outbox) throws Exception {
    if (unsealed.contains(outbox)) {
      opened().delivery().seal(outbox);
      unsealed.remove(outbox);
    }
  }

  /** Delivers an outbox up to a block, once other instances have delivered all older outboxes. */
  private void inTurn(String outbox, long last) throws Exception {
    Opened open = opened();
    Map<String, Long> older = open.succession().before(outbox);
    if (!older.isEmpty()) {
      if (!open.delivery().storeHas(outbox, older, mayHaveFineMarks)) {
        throw new IOException(
            "other instances are still delivering what was staged before the parallelism changed");
      }
      open.succession().delivered(older.keySet());
    }
    open.delivery().upTo(outbox, last);
  }

  @Override
  public void write(T record) throws Exception {
    block.add(staged.of(record));
    if (block.length() >= BLOCK_BYTES) {
      awaitRoom();
      put();
    }
  }

  private void put() {
    Opened open = opened();
    newest++;
    stagedNanos = nanoClock.getAsLong();
    waitingOutput.staged(newest, block.length(), block.records());
    open.blocks().put(open.name(), newest, block.take());
  }

  /** Waits while too many blocks are undelivered, because the store is slow or unavailable. */
  private void awaitRoom() throws InterruptedException {
    opened().delivery().await(opened().name(), complete.get() - MOST_WAITING);
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) {
    boolean stale = store.keepsMarks() && nanoClock.getAsLong() - stagedNanos >= REFRESH_NANOS;
    if (!block.isEmpty() || stale) {
      put();
    }
    removeDelivered();
    Opened open = opened();
    long waiting = newest > open.removed().getOrDefault(open.name(), 0L) ? newest : 0;
    open.order().set(open.succession().entries(waiting));
    // While this task waits for other tasks to deliver older outboxes, it asks for a commit even if
    // it has no output. The commit checks the marks of those outboxes. That must happen soon,
    // because an administrator may later delete those marks.
    if (newest == prepared && !open.succession().waitsForOthers()) {
      return Optional.empty();
    }
    prepared = newest;
    return Optional.of(ByteBuffer.allocate(Long.BYTES).putLong(newest).array());
  }

  /** Removes the delivered blocks from the state, and stores the marks in their place. */
  private void removeDelivered() {
    Opened open = opened();
    // Copy the finished outboxes before reading the marks, so that their marks are final.
    Set<String> done = Set.copyOf(finished);
    Map<String, Long> marks = open.delivery().marks();
    marks.forEach(
        (outbox, mark) -> {
          if (mark > open.removed().getOrDefault(outbox, 0L)) {
            open.blocks().removeUpTo(outbox, mark);
            open.removed().put(outbox, mark);
          }
        });
    for (String outbox : done) {
      open.removed().remove(outbox);
      open.delivery().forget(outbox);
      marks.remove(outbox);
    }
    finished.removeAll(done);
    marks.putIfAbsent(open.name(), NO_MARK);
    long bad = open.delivery().badInARow();
    if (bad > 0) {
      marks.put(BAD_IN_A_ROW + open.context().instance(), bad);
    }
    if (mayHaveFineMarks) {
      marks.put(FINE_MARKS, 1L);
    }
    open.kept().set(List.copyOf(marks.entrySet()));
  }

  @Override
  public void willCommit(byte[] transaction) {
    long last = ByteBuffer.wrap(transaction).getLong();
    waitingOutput.complete(opened().name(), last);
    complete.accumulateAndGet(last, Math::max);
  }

  /**
   * Delivers the blocks of this checkpoint, together with those of later checkpoints that are
   * already complete. Otherwise a store whose transactions take longer than the checkpoint interval
   * would never catch up.
   */
  @Override
  public void commit(byte[] transaction) throws Exception {
    willCommit(transaction); // A sink that wraps this one may not have called willCommit.
    inTurn(opened().name(), complete.get());
  }

  @Override
  public void close() throws Exception {
    try {
      store.close();
    } finally {
      if (deadLetters.isPresent()) {
        deadLetters.get().close();
      }
    }
  }
}
