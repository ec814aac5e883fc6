package io.cairn.api.outbox;

import io.cairn.api.BadRecords;
import io.cairn.api.DeliveryProgress;
import io.cairn.api.OperatorState;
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
 * Writes records exactly once into a store that has transactions, and keeps none open for longer
 * than it takes to write it.
 *
 * <p>Records are staged in the task's state, in blocks, and so are part of each checkpoint. When a
 * checkpoint is complete, a thread beside the task's writes its blocks to the store, in short
 * transactions, each with a mark of the last block that it holds. So nothing outside expires while
 * no checkpoint completes, nobody waits there for a checkpoint, and the store may be away: the task
 * and its checkpoints go on. After a failure the checkpoint has all blocks that the store may lack,
 * and the mark says which of them it has.
 *
 * <p>An outbox is one attempt of one instance, and its name is never used again. Whoever goes on
 * from its checkpoint first delivers what is left of it, under that name: the output of an older
 * attempt comes before that of a newer one.
 *
 * <p>A record that the store refuses is in a checkpoint already, so new code cannot correct it. The
 * job's {@link io.cairn.api.BadRecordPolicy} says how delivery gets past it.
 *
 * @param <T> the type of the records
 * @param <R> what is staged of a record
 */
public final class Outbox<T, R> implements SpoolingSink<T> {
  /** Name of the state that holds the staged blocks and the last mark confirmed by the store. */
  private static final String STATE = "outbox";

  /** Name of the state that holds the order in which outboxes are delivered. */
  private static final String ORDER = "outbox-order";

  /** Stands for a mark that is not known yet: the list of marks is empty only if it was dropped. */
  private static final long NO_MARK = -1;

  /**
   * An entry of this name, with the instance behind it, stands among the marks while the last
   * records were bad. It says how many, so that a restart does not lift the limit of bad records.
   */
  private static final String BAD_IN_A_ROW = "bad-records/";

  /** The format level from which marks are sealed and runs of bad records are kept. */
  private static final int SEAL_LEVEL = 7;

  /**
   * An outbox without output delivers an empty block so often. So a mark that has not changed for a
   * day belongs to no running job, and people can tell which marks they may delete.
   */
  private static final long REFRESH_NANOS = TimeUnit.HOURS.toNanos(1);

  /** A larger record has a block of its own. */
  private static final int BLOCK_BYTES = 256 << 10;

  /**
   * So many blocks may wait for the store once their checkpoint is complete, 4 GiB; then the task
   * waits. What waits for a checkpoint does not count, as that would wait for the task.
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

  /** Outboxes of older attempts whose blocks are not counted as waiting yet, by the first block. */
  private final Map<String, Long> uncounted = new TreeMap<>();

  /** Outboxes that have been delivered completely. */
  private final Set<String> finished = ConcurrentHashMap.newKeySet();

  private @Nullable Opened opened;

  /** The newest block, and the newest of the last barrier. */
  private long newest;

  private long prepared;

  /** When the newest block was staged, or the task opened. */
  private long stagedNanos;

  /** The newest block whose checkpoint is complete. */
  private final AtomicLong complete = new AtomicLong();

  /**
   * Makes what is kept of a record.
   *
   * @param <T> the record type
   * @param <R> what is staged
   */
  @FunctionalInterface
  public interface Staging<T, R> {
    R of(T record) throws IOException;
  }

  /**
   * What is there once the task is open.
   *
   * @param name of this attempt's outbox
   * @param removed by outbox, up to where its blocks are removed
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
   * Describes a sink; nothing is opened before its task starts.
   *
   * @param staged what is kept of a record, in a form that later versions of the job still read
   * @param form of that
   * @param store of this instance alone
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

  /** All is in the task's state already. */
  @Override
  public void spoolTo(Path directory, Consumer<byte[]> whole) {}

  @Override
  public void persist(byte[] transaction) {}

  @Override
  public boolean delaysCheckpoints() {
    return false;
  }

  @Override
  public Optional<DeliveryProgress> deliveryProgress() {
    return Optional.of(waitingOutput.progress(store.describe()));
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
    Delivery<R> delivery =
        new Delivery<>(
            context.operatorId(), store, blocks, refusals(context, kept.get()), waitingOutput);
    uncounted.putAll(blocks.series());
    uncounted.forEach(
        (outbox, first) -> {
          removed.put(outbox, first - 1);
          if (first > 1) { // the store had those before, or else they were here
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
    // Nobody waits for blocks that were dropped.
    List<Succession.Entry> before = kept.get().isEmpty() ? List.of() : order.get();
    Succession succession = new Succession(name, before, removed.keySet());
    if (context.formatLevel() >= SEAL_LEVEL && store.keepsMarks()) {
      unsealed.addAll(toSeal(context, before, removed.keySet()));
    }
    stagedNanos = nanoClock.getAsLong();
    opened = new Opened(context, name, blocks, removed, kept, order, succession, delivery);
  }

  private Refusals<R> refusals(TaskContext context, List<Map.Entry<String, Long>> kept) {
    long inARow =
        kept.stream()
            .filter(entry -> entry.getKey().equals(BAD_IN_A_ROW + context.instance()))
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(0);
    BadRecords policy = new BadRecords(context, store.badRecordPolicy(), store.takesDeadLetters());
    return new Refusals<>(form, policy, inARow);
  }

  /**
   * The outboxes that this instance seals: those whose blocks it has, and those of its predecessors
   * that have none. An outbox of another job is never sealed, because that job may still run.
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

  /** Delivers what older attempts have left in the state, whatever they had prepared. */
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

  /** Delivers an outbox up to a block, behind what other instances have of older attempts. */
  private void inTurn(String outbox, long last) throws Exception {
    Opened open = opened();
    Map<String, Long> older = open.succession().before(outbox);
    if (!older.isEmpty()) {
      if (!open.delivery().storeHas(outbox, older)) {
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

  /** For a store that is slow or away. */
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
    // An instance without output looks at the marks of the others too, before they are deleted.
    if (newest == prepared && !open.succession().waitsForOthers()) {
      return Optional.empty();
    }
    prepared = newest;
    return Optional.of(ByteBuffer.allocate(Long.BYTES).putLong(newest).array());
  }

  /** What the store has need not be in the next checkpoint, but that it has it. */
  private void removeDelivered() {
    Opened open = opened();
    Set<String> done = Set.copyOf(finished); // before the marks, which then have all of theirs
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
    if (bad > 0 && open.context().formatLevel() >= SEAL_LEVEL) {
      marks.put(BAD_IN_A_ROW + open.context().instance(), bad);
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
   * Delivers what later checkpoints hold too, if they are complete: a store that takes longer for a
   * transaction than the job for a checkpoint would else fall behind for good.
   */
  @Override
  public void commit(byte[] transaction) throws Exception {
    willCommit(transaction); // nobody has said it to a sink within another
    inTurn(opened().name(), complete.get());
  }

  @Override
  public void close() throws Exception {
    store.close();
  }
}
