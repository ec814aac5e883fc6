package io.cairn.api.outbox;

import io.cairn.api.TaskBlocks;
import io.cairn.api.outbox.RefusedRecords.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes the checkpointed output of an {@link Outbox} sink to the external store. The transactions
 * are kept short, so that they do not hold up the store's other users. One background thread does
 * the writing. Any thread may read the marks.
 *
 * <p>An <em>outbox</em> is the uniquely named output of one attempt, that is, of one run of a task
 * between two restarts. It consists of numbered <em>blocks</em> of records. The store keeps a
 * {@link Mark} for each outbox, which tells how far the outbox has been delivered. To <em>take
 * over</em> an outbox means to fence off its other writers and to read its mark.
 */
final class Delivery<R> {
  /**
   * The flag that seals an outbox. It is added to the mark to show that further blocks of the
   * outbox must not be delivered.
   */
  static final long SEALED = 1L << 62;

  /**
   * The target duration of a transaction while more blocks are waiting. Longer transactions would
   * make other users of the store wait longer. Shorter ones would leave the store idle more often.
   */
  private static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(140);

  private static final int LEAST_BYTES = 16 << 10;
  private static final int FIRST_BYTES = 1 << 20;
  private static final int MOST_BYTES = 24 << 20;

  private final String operator;
  private final OutboxStore<R> store;
  private final TaskBlocks blocks;
  private final RefusedRecords<R> refusals;
  private final WaitingOutput waiting;

  /** The mark that the store is known to have for each outbox. Guarded by this. */
  private final Map<String, Mark> marks = new HashMap<>();

  /** The outbox that this instance has taken over, or null if it must take one over again. */
  private @Nullable String owned;

  /** Whether the mark of the owned outbox is sealed. */
  private boolean sealed;

  /** The transactions that were sent but are not yet confirmed, by their encoded marks. */
  private final Map<Long, Transaction<R>> unconfirmed = new TreeMap<>();

  /** The present target size of a transaction. */
  private int bytes = FIRST_BYTES;

  /** If a block is only partly delivered, the number of bad records in the delivered part. */
  private long badInOpenBlock;

  Delivery(
      String operator,
      OutboxStore<R> store,
      TaskBlocks blocks,
      RefusedRecords<R> refusals,
      WaitingOutput waiting) {
    this.operator = operator;
    this.store = store;
    this.blocks = blocks;
    this.refusals = refusals;
    this.waiting = waiting;
  }

  /**
   * Records that the store has already reached this mark. Finding a lower mark later is an error.
   */
  synchronized void expect(String outbox, long mark) {
    marks.put(outbox, Mark.ofBlocks(Math.max(mark, known(outbox).blocks())));
  }

  /** Returns the number of the last completely delivered block for each outbox, as a copy. */
  synchronized Map<String, Long> marks() {
    Map<String, Long> lastBlocks = new HashMap<>();
    marks.forEach((outbox, mark) -> lastBlocks.put(outbox, mark.blocks()));
    return lastBlocks;
  }

  private synchronized Mark known(String outbox) {
    return marks.getOrDefault(outbox, Mark.ofBlocks(0));
  }

  synchronized void forget(String outbox) {
    marks.remove(outbox);
  }

  /** Returns the number of consecutive bad records at the end of the delivered output. */
  long badInARow() {
    return refusals.inARow();
  }

  /** Records that the store has this mark. */
  private void confirm(String outbox, Mark mark) {
    boolean ours = false;
    for (Map.Entry<Long, Transaction<R>> sent : unconfirmed.entrySet()) {
      if (!mark.isBefore(sent.getValue().end())) {
        refusals.committed(sent.getValue());
        ours = true;
        badInOpenBlock += sent.getValue().bad();
      }
    }
    unconfirmed.clear();
    refusals.forgetUpTo(mark.blocks());
    if (mark.blocks() > known(outbox).blocks() || mark.records() == 0) {
      waiting.arrived(outbox, mark.blocks(), ours, badInOpenBlock);
      badInOpenBlock = 0;
    }
    synchronized (this) {
      marks.put(outbox, mark);
      notifyAll();
    }
  }

  /** Waits until the store has the block with this number. */
  synchronized void await(String outbox, long number) throws InterruptedException {
    while (known(outbox).blocks() < number) {
      wait();
    }
  }

  /**
   * Returns whether the store has the given blocks, which belong to the outboxes of other tasks.
   *
   * @param outbox an outbox of this task. It is taken over first, because that opens the connection
   *     to the store.
   * @param mayBeFine whether the other outboxes may have {@linkplain Mark#fine fine} marks, which
   *     can point into the middle of a block
   */
  boolean storeHas(String outbox, Map<String, Long> blocksOfOthers, boolean mayBeFine)
      throws Exception {
    try {
      own(outbox);
      return store.has(blocksOfOthers) && (!mayBeFine || hasByFineMarks(blocksOfOthers));
    } catch (Throwable e) {
      owned = null;
      throw e;
    }
  }

  /**
   * Repeats the check for outboxes that have fine marks. The stored value of a fine mark is greater
   * than every plain block number, so the first check always passes for it. Here it is compared
   * with another fine mark.
   */
  private boolean hasByFineMarks(Map<String, Long> lastBlocks) throws Exception {
    for (Map.Entry<String, Long> last : lastBlocks.entrySet()) {
      long needed = new Mark(last.getValue(), 0, 0, true).encode();
      if (store.has(Map.of(last.getKey(), Mark.FINE))
          && !store.has(Map.of(last.getKey(), needed))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Delivers the blocks of an outbox up to the given one, skipping those that the store already
   * has.
   */
  void upTo(String outbox, long last) throws Exception {
    try {
      do {
        own(outbox);
      } while (!deliver(outbox, last));
    } catch (Throwable e) {
      owned = null; // The mark will show whether the last transaction was committed.
      throw e;
    }
  }

  /**
   * Delivers blocks, and returns false if the store has refused records. In that case the outbox
   * must be taken over again.
   */
  private boolean deliver(String outbox, long last) throws Exception {
    Mark sent = known(outbox);
    for (List<byte[]> next = next(outbox, sent, last);
        !next.isEmpty();
        next = next(outbox, sent, last)) {
      if (sealed) {
        throw new IllegalStateException(rolledBack());
      }
      Mark from = sent.owed() == 0 ? sent : refusals.settleOwed(outbox, sent, next.get(0));
      Transaction<R> transaction = refusals.transaction(outbox, from, next);
      List<byte[]> covered = next.subList(0, transaction.blocks());
      try {
        write(outbox, transaction, covered);
      } catch (RefusedRecordsException e) {
        refusals.add(from, covered, e);
        unconfirmed.remove(transaction.end().encode());
        owned = null;
        return false;
      }
      sent = transaction.end();
      if (store.keepsMarks()) {
        confirm(outbox, sent);
        // A dead letter is written next, and its number implies that the store has all earlier
        // records. So flush those records first.
      } else if (sent.owed() > 0) {
        flush(outbox, sent);
      }
    }
    if (known(outbox).isBefore(sent)) {
      flush(outbox, sent);
    }
    return true;
  }

  private void flush(String outbox, Mark sent) throws Exception {
    store.flush();
    confirm(outbox, sent);
  }

  private String rolledBack() {
    return "the old job failed after this savepoint, so it rolled back the savepoint's"
        + " undelivered output to produce it again; to start without that output: --drop-state "
        + operator
        + "/outbox";
  }

  private void write(String outbox, Transaction<R> transaction, List<byte[]> covered)
      throws Exception {
    long batch = transaction.end().encode();
    long size = covered.stream().mapToLong(block -> block.length).sum();
    long begun = System.nanoTime();
    unconfirmed.put(batch, transaction.withoutRecords());
    try {
      // COMMIT POINT: from here on, readers of the store see these records.
      if (transaction.deadLetters().isEmpty()) {
        store.write(outbox, batch, transaction.records());
      } else {
        store.write(outbox, batch, transaction.records(), transaction.deadLetters());
      }
    } catch (Exception e) {
      // Smaller transactions help a throttled store to finish in time, and make refused records
      // quicker to find.
      bytes = (int) Math.max(LEAST_BYTES, Math.min(bytes, size) / 2);
      throw e;
    }
    adapt(size, System.nanoTime() - begun);
  }

  /**
   * Seals an outbox of an older attempt, so that the store accepts no more of its blocks. This is
   * done once the outbox's blocks from the restored checkpoint have been delivered.
   *
   * <p>A savepoint that is newer than that checkpoint may hold later blocks of the outbox. This job
   * has rolled those blocks back, and produces their records again. Without the seal, a job that
   * starts from the savepoint would deliver the same records a second time.
   */
  void seal(String outbox) throws Exception {
    try {
      if (!outbox.equals(owned)) {
        owned = null;
        long found = store.takeOver(outbox).orElse(-1);
        if (found < 0) {
          store.write(outbox, 0, List.of());
        }
        if (found < SEALED) {
          store.write(outbox, SEALED + Math.max(0, found), List.of());
        }
      } else if (!sealed) {
        store.write(outbox, SEALED + known(outbox).encode(), List.of());
      }
    } finally {
      owned = null;
    }
  }

  private void own(String outbox) throws Exception {
    if (outbox.equals(owned)) {
      return;
    }
    OptionalLong found = store.takeOver(outbox);
    boolean hadMark = marks().containsKey(outbox);
    Mark had = known(outbox);
    if (!store.keepsMarks()) {
      confirm(outbox, had);
      owned = outbox;
      return;
    }
    sealed = found.orElse(0) >= SEALED;
    if (sealed) {
      found = OptionalLong.of(found.getAsLong() - SEALED);
    }
    Mark mark = Mark.decode(found.orElse(0));
    if (hadMark && (found.isEmpty() || mark.isBefore(had))) {
      OptionalLong block = found.isEmpty() ? found : OptionalLong.of(mark.blocks());
      throw new LostMarkException(operator, outbox, had.blocks(), block);
    }
    if (found.isEmpty()) {
      store.write(outbox, 0, List.of());
    }
    confirm(outbox, mark);
    owned = outbox;
  }

  /** Returns the blocks for the next transaction, or none if all are delivered. */
  private List<byte[]> next(String outbox, Mark sent, long last) {
    long end = refusals.lastBlockAfter(sent, last);
    List<byte[]> next = new ArrayList<>();
    int sum = 0;
    for (long number = sent.nextBlock(); number <= end && sum < bytes; number++) {
      byte[] block = blocks.get(outbox, number);
      if (block == null) {
        break;
      }
      next.add(block);
      sum += block.length;
    }
    return next;
  }

  private void adapt(long written, long nanos) {
    // A small, quick transaction says nothing about the right size.
    if (nanos > GOAL_NANOS || written >= bytes) {
      long fitting = written * GOAL_NANOS / Math.max(1, nanos);
      long near = Math.max(bytes / 2, Math.min(2L * bytes, fitting));
      bytes = (int) Math.max(LEAST_BYTES, Math.min(MOST_BYTES, near));
    }
  }
}
