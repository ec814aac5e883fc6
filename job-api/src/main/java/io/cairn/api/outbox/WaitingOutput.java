package io.cairn.api.outbox;

import io.cairn.api.DeliveryProgress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Counts how much of a sink's output is waiting for the external store, and how much has been
 * delivered. The counts are used only for metrics and alarms. This class is thread-safe.
 *
 * <p>An <em>outbox</em> is the output of one <em>attempt</em>, that is, of one run of the sink's
 * task between two restarts. It consists of numbered <em>blocks</em> of records.
 */
final class WaitingOutput {
  private record Block(long number, int bytes, int records, long sinceNanos) {}

  private final LongSupplier nanoClock;

  /** The blocks of this attempt whose checkpoint is not complete yet. */
  private final Deque<Block> staged = new ArrayDeque<>();

  /** The waiting blocks of each outbox. No queue is empty. */
  private final Map<String, Deque<Block>> waiting = new HashMap<>();

  private long waitingBytes;
  private long deliveredRecords;
  private long badRecords;

  WaitingOutput(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Records a new block. It counts as waiting only once its checkpoint is complete. */
  synchronized void staged(long number, int bytes, int records) {
    staged.add(new Block(number, bytes, records, 0));
  }

  /** Records that this attempt's blocks up to the given one are in a complete checkpoint. */
  synchronized void complete(String outbox, long last) {
    while (!staged.isEmpty() && staged.element().number() <= last) {
      Block block = staged.remove();
      waits(outbox, block.number(), block.bytes(), block.records());
    }
  }

  /** Counts a block as waiting from now on. The blocks of an outbox must be added in order. */
  synchronized void waits(String outbox, long number, int bytes, int records) {
    waiting
        .computeIfAbsent(outbox, name -> new ArrayDeque<>())
        .add(new Block(number, bytes, records, nanoClock.getAsLong()));
    waitingBytes += bytes;
  }

  /**
   * Records that the store has the blocks of an outbox up to the given block number.
   *
   * @param ours whether this attempt has delivered them, rather than an earlier one
   * @param bad how many of their records were skipped or written as dead letters
   */
  synchronized void arrived(String outbox, long mark, boolean ours, long bad) {
    Deque<Block> blocks = waiting.getOrDefault(outbox, new ArrayDeque<>());
    long records = 0;
    while (!blocks.isEmpty() && blocks.element().number() <= mark) {
      Block block = blocks.remove();
      waitingBytes -= block.bytes();
      records += block.records();
    }
    if (blocks.isEmpty()) {
      waiting.remove(outbox);
    }
    if (ours) {
      deliveredRecords += records - bad;
      badRecords += bad;
    }
  }

  synchronized DeliveryProgress progress(String store) {
    long now = nanoClock.getAsLong();
    long oldestNanos = 0;
    for (Deque<Block> blocks : waiting.values()) {
      oldestNanos = Math.max(oldestNanos, now - blocks.element().sinceNanos());
    }
    return new DeliveryProgress(
        store, waitingBytes, Duration.ofNanos(oldestNanos), deliveredRecords, badRecords);
  }
}
