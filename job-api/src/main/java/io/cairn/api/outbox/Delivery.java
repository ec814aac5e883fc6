package io.cairn.api.outbox;

import io.cairn.api.TaskBlocks;
import io.cairn.api.outbox.Refusals.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Brings staged blocks to the store, in transactions that are short enough to hold nobody up there.
 * One thread delivers, beside the task's; any may ask for the marks.
 */
final class Delivery<R> {
  /** Added to the mark of an outbox from which the store takes no more blocks. */
  static final long SEALED = 1L << 62;

  /**
   * What a transaction is to take while more is waiting. Others may wait for its end, and shorter
   * ones leave the store idle more often.
   */
  private static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(140);

  private static final int LEAST_BYTES = 16 << 10;
  private static final int FIRST_BYTES = 1 << 20;
  private static final int MOST_BYTES = 24 << 20;

  private final String operator;
  private final OutboxStore<R> store;
  private final TaskBlocks blocks;
  private final Refusals<R> refusals;
  private final WaitingOutput waiting;

  /** What the store is known to have. Guarded by this. */
  private final Map<String, Long> marks = new HashMap<>();

  /** The outbox whose only writer we are, as far as we know. */
  private @Nullable String owned;

  /** Whether the mark of that outbox is sealed. */
  private boolean sealed;

  /**
   * The transactions that were sent, by their last block, until the store is known to have them.
   */
  private final Map<Long, Transaction<R>> unconfirmed = new TreeMap<>();

  /** How much goes into a transaction. */
  private int bytes = FIRST_BYTES;

  Delivery(
      String operator,
      OutboxStore<R> store,
      TaskBlocks blocks,
      Refusals<R> refusals,
      WaitingOutput waiting) {
    this.operator = operator;
    this.store = store;
    this.blocks = blocks;
    this.refusals = refusals;
    this.waiting = waiting;
  }

  /** The store had this mark before, or a later one. */
  synchronized void expect(String outbox, long mark) {
    marks.merge(outbox, mark, Math::max);
  }

  /** The marks of all outboxes; a copy. */
  synchronized Map<String, Long> marks() {
    return new HashMap<>(marks);
  }

  synchronized long mark(String outbox) {
    return marks.getOrDefault(outbox, 0L);
  }

  synchronized void forget(String outbox) {
    marks.remove(outbox);
  }

  /** How many bad records in a row end what the store has taken. */
  long badInARow() {
    return refusals.inARow();
  }

  private void took(String outbox, long mark) {
    boolean ours = false;
    long bad = 0;
    for (Map.Entry<Long, Transaction<R>> sent : unconfirmed.entrySet()) {
      if (sent.getKey() <= mark) {
        refusals.committed(sent.getValue());
        ours = true;
        bad += sent.getValue().bad();
      }
    }
    unconfirmed.clear();
    refusals.forgetUpTo(mark);
    waiting.arrived(outbox, mark, ours, bad);
    synchronized (this) {
      marks.put(outbox, mark);
      notifyAll();
    }
  }

  /** Waits until the store has a block. */
  synchronized void await(String outbox, long number) throws InterruptedException {
    while (mark(outbox) < number) {
      wait();
    }
  }

  /** Whether the store has these blocks of others, asked as the writer of an outbox. */
  boolean storeHas(String outbox, Map<String, Long> blocksOfOthers) throws Exception {
    try {
      own(outbox);
      return store.has(blocksOfOthers);
    } catch (Throwable e) {
      owned = null;
      throw e;
    }
  }

  /** Delivers the blocks of an outbox up to this one, if the store lacks them. */
  void upTo(String outbox, long last) throws Exception {
    try {
      do {
        own(outbox);
      } while (!deliver(outbox, last));
    } catch (Throwable e) {
      owned = null; // whether the last transaction came to its end, the mark says
      throw e;
    }
  }

  /** Returns false if the store has refused records: then the outbox must be taken over again. */
  private boolean deliver(String outbox, long last) throws Exception {
    long sent = mark(outbox);
    for (List<byte[]> next = next(outbox, sent, last);
        !next.isEmpty();
        next = next(outbox, sent, last)) {
      if (sealed) {
        throw new IllegalStateException(rolledBack());
      }
      Transaction<R> transaction = refusals.transaction(outbox, sent + 1, next);
      List<byte[]> covered = next.subList(0, transaction.blocks());
      try {
        write(outbox, sent + covered.size(), transaction, covered);
      } catch (RefusedRecordsException e) {
        refusals.add(sent + 1, covered, e);
        unconfirmed.remove(sent + covered.size());
        owned = null;
        return false;
      }
      sent += covered.size();
      if (store.keepsMarks()) {
        took(outbox, sent);
      }
    }
    if (sent > mark(outbox)) {
      store.flush();
      took(outbox, sent);
    }
    return true;
  }

  private String rolledBack() {
    return "the old job has failed after this savepoint, and has rolled back the output that"
        + " waits in it in order to produce it again; to start without that output: --drop-state "
        + operator
        + "/outbox";
  }

  private void write(String outbox, long last, Transaction<R> transaction, List<byte[]> covered)
      throws Exception {
    long size = covered.stream().mapToLong(block -> block.length).sum();
    long begun = System.nanoTime();
    unconfirmed.put(last, transaction.withoutRecords());
    try {
      // COMMIT POINT: from here on others see these records.
      if (transaction.deadLetters().isEmpty()) {
        store.write(outbox, last, transaction.records());
      } else {
        store.write(outbox, last, transaction.records(), transaction.deadLetters());
      }
    } catch (Exception e) {
      // A throttled store may never take so much in time, and refused records are found sooner.
      bytes = (int) Math.max(LEAST_BYTES, Math.min(bytes, size) / 2);
      throw e;
    }
    adapt(size, System.nanoTime() - begun);
  }

  /**
   * Closes an outbox of an older attempt for good, after all of it that counts is delivered. A
   * savepoint may hold later blocks of it, which the job has rolled back and produces again; the
   * seal keeps a job that starts from that savepoint from delivering them as well.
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
        store.write(outbox, SEALED + mark(outbox), List.of());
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
    @Nullable Long had = marks().get(outbox);
    if (!store.keepsMarks()) {
      took(outbox, had == null ? 0 : had);
      owned = outbox;
      return;
    }
    sealed = found.orElse(0) >= SEALED;
    if (sealed) {
      found = OptionalLong.of(found.getAsLong() - SEALED);
    }
    if (had != null && found.orElse(-1) < had) {
      throw new LostMarkException(operator, outbox, had, found);
    }
    if (found.isEmpty()) {
      store.write(outbox, 0, List.of());
    }
    took(outbox, found.orElse(0));
    owned = outbox;
  }

  /** The blocks of the next transaction; none: all is delivered. */
  private List<byte[]> next(String outbox, long sent, long last) {
    List<byte[]> next = new ArrayList<>();
    int sum = 0;
    for (long number = sent + 1; number <= last && sum < bytes; number++) {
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
    if (nanos > GOAL_NANOS || written >= bytes) { // a small one that was quick says nothing
      long fitting = written * GOAL_NANOS / Math.max(1, nanos);
      long near = Math.max(bytes / 2, Math.min(2L * bytes, fitting));
      bytes = (int) Math.max(LEAST_BYTES, Math.min(MOST_BYTES, near));
    }
  }
}
