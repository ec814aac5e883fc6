package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Brings staged blocks to the store, in transactions that are short enough to hold nobody up there.
 * One thread delivers, beside the task's; any may ask for the marks.
 */
final class Delivery<R> {
  /**
   * What a transaction is to take while more is waiting. Others may wait for its end, and shorter
   * ones leave the store idle more often.
   */
  private static final long GOAL_NANOS = TimeUnit.MILLISECONDS.toNanos(140);

  private static final int LEAST_BYTES = 16 << 10;
  private static final int FIRST_BYTES = 1 << 20;
  private static final int MOST_BYTES = 24 << 20;

  private final OutboxStore<R> store;
  private final Serializer<R> form;
  private final TaskBlocks blocks;

  /** What the store is known to have. Guarded by this. */
  private final Map<String, Long> marks = new HashMap<>();

  /** Whose only writer we are, as far as we know. */
  private @Nullable String owned;

  /** How much goes into a transaction. */
  private int bytes = FIRST_BYTES;

  Delivery(OutboxStore<R> store, Serializer<R> form, TaskBlocks blocks) {
    this.store = store;
    this.form = form;
    this.blocks = blocks;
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

  private synchronized void took(String outbox, long mark) {
    marks.put(outbox, mark);
    notifyAll();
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
      own(outbox);
      long sent = mark(outbox);
      for (List<byte[]> next = next(outbox, sent, last);
          !next.isEmpty();
          next = next(outbox, sent, last)) {
        sent += next.size();
        long begun = System.nanoTime();
        // COMMIT POINT: from here on others see these records.
        store.write(outbox, sent, new BlockRecords<>(next, form));
        if (store.keepsMarks()) {
          took(outbox, sent);
        }
        adapt(next, System.nanoTime() - begun);
      }
      if (sent > mark(outbox)) {
        store.flush();
        took(outbox, sent);
      }
    } catch (Throwable e) {
      owned = null; // whether the last transaction came to its end, the mark says
      throw e;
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
    if (had != null && found.orElse(-1) < had) {
      throw new LostMarkException(outbox, had, found);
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

  private void adapt(List<byte[]> written, long nanos) {
    long sum = written.stream().mapToLong(block -> block.length).sum();
    if (nanos > GOAL_NANOS || sum >= bytes) { // a small one that was quick says nothing
      long fitting = sum * GOAL_NANOS / Math.max(1, nanos);
      long near = Math.max(bytes / 2, Math.min(2L * bytes, fitting));
      bytes = (int) Math.max(LEAST_BYTES, Math.min(MOST_BYTES, near));
    }
  }
}
