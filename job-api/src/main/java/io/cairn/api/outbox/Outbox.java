package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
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
 * @param <T> the type of the records
 * @param <R> what is staged of a record
 */
public final class Outbox<T, R> implements SpoolingSink<T> {
  /** Of the blocks, and of the marks that the store is known to have. */
  private static final String STATE = "outbox";

  /** Of the order in which outboxes are delivered. */
  private static final String ORDER = "outbox-order";

  /** Stands for a mark that is not known yet: the list of marks is empty only if it was dropped. */
  private static final long NO_MARK = -1;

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

  /** Whose blocks the store has all. */
  private final Set<String> finished = ConcurrentHashMap.newKeySet();

  private @Nullable Opened opened;

  /** The newest block, and the newest of the last barrier. */
  private long newest;

  private long prepared;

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
      String name,
      TaskBlocks blocks,
      Map<String, Long> removed,
      TaskList<Map.Entry<String, Long>> kept,
      TaskList<Succession.Entry> order,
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
  public void open(TaskContext context) throws Exception {
    TaskBlocks blocks = context.blocks(STATE, form.schema());
    TaskList<Map.Entry<String, Long>> kept =
        context.taskList(
            STATE,
            Serializers.pairOf(Serializers.string(), Serializers.longs()),
            TaskList.Sharing.TO_ALL);
    Map<String, Long> removed = new ConcurrentHashMap<>();
    Delivery<R> delivery = new Delivery<>(store, form, blocks);
    blocks
        .series()
        .forEach(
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
    store.open(context);
    TaskList<Succession.Entry> order =
        context.taskList(ORDER, Succession.SERIALIZER, TaskList.Sharing.TO_ALL);
    String name = nameOf(context);
    // Nobody waits for blocks that were dropped.
    List<Succession.Entry> before = kept.get().isEmpty() ? List.of() : order.get();
    Succession succession = new Succession(name, before, removed.keySet());
    opened = new Opened(name, blocks, removed, kept, order, succession, delivery);
  }

  private static String nameOf(TaskContext context) {
    return "%s.%d.%s.%d.%d"
        .formatted(
            context.clusterId(),
            context.jobId(),
            context.operatorId(),
            context.instance(),
            context.attempt());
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
    for (String outbox : open.succession().leftHere()) {
      inTurn(outbox, Long.MAX_VALUE);
      open.succession().delivered(Set.of(outbox));
      finished.add(outbox);
    }
    open.delivery().upTo(open.name(), 0);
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
    open.blocks().put(open.name(), newest, block.take());
  }

  /** For a store that is slow or away. */
  private void awaitRoom() throws InterruptedException {
    opened().delivery().await(opened().name(), complete.get() - MOST_WAITING);
  }

  @Override
  public Optional<byte[]> prepare(long checkpointId) {
    if (!block.isEmpty()) {
      put();
    }
    removeDelivered();
    Opened open = opened();
    long waiting = newest > open.removed().getOrDefault(open.name(), 0L) ? newest : 0;
    open.order().set(open.succession().entries(waiting));
    if (newest == prepared) {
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
    open.kept().set(List.copyOf(marks.entrySet()));
  }

  @Override
  public void willCommit(byte[] transaction) {
    complete.accumulateAndGet(ByteBuffer.wrap(transaction).getLong(), Math::max);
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
