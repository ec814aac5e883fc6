package io.cairn.agent.runtime;

import io.cairn.protocol.WaitHistogram;
import io.cairn.protocol.v1.SinkWaits;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how long the records of one sink task wait from their source until their commit.
 *
 * <p>Records carry no time of reading, which would cost every record and need synchronized clocks.
 * The barriers serve as latency markers instead. The records between two barriers were read between
 * the starts of those two checkpoints, and have reached the sink between the barriers' arrivals. So
 * the meter notes when records arrive, and maps the second period onto the first. A result that a
 * window has held counts from the record that released it, because a barrier does not wait there.
 *
 * <p>All times are values of {@link System#nanoTime}. This class is thread-safe.
 */
final class SinkWaitMeter {
  /** In a long outage of the sink's store, further checkpoints are merged with the oldest. */
  private static final int MAX_UNCOMMITTED = 256;

  private final Deque<Batch> uncommitted = new ArrayDeque<>();
  private ReadTimes arrivals = new ReadTimes();
  private long records;
  private long lastStartNanos;
  private long lastBarrierNanos;
  private WaitHistogram sinceRead = new WaitHistogram();
  private WaitHistogram sinceCheckpoint = new WaitHistogram();

  /** The records before the barrier of a checkpoint that started at the given time. */
  private record Batch(long checkpointId, long startNanos, ReadTimes reads) {}

  SinkWaitMeter(long nowNanos) {
    lastStartNanos = nowNanos;
    lastBarrierNanos = nowNanos;
  }

  /** Notes how many records the sink has received in all. */
  synchronized void received(long all, long nowNanos) {
    if (all > records) {
      arrivals.add(nowNanos, all - records);
    }
    records = all;
  }

  /** Notes the arrival of a barrier that its sources were told to emit at {@code startNanos}. */
  synchronized void barrier(long checkpointId, long startNanos, long nowNanos) {
    long readSpan = Math.max(0, startNanos - lastStartNanos);
    double arrivalSpan = (double) Math.max(1, nowNanos - lastBarrierNanos);
    ReadTimes reads = new ReadTimes();
    for (ReadTimes.Bin bin : arrivals.bins()) {
      double place = Math.min(1, (bin.nanos() - lastBarrierNanos) / arrivalSpan);
      reads.add(lastStartNanos + (long) (place * readSpan), bin.records());
    }
    lastStartNanos += readSpan;
    lastBarrierNanos = nowNanos;
    if (!reads.bins().isEmpty()) {
      arrivals = new ReadTimes();
      uncommitted.add(new Batch(checkpointId, lastStartNanos, reads));
    }
    if (uncommitted.size() > MAX_UNCOMMITTED) {
      ReadTimes oldest = uncommitted.remove().reads();
      Batch next = uncommitted.remove();
      next.reads().bins().forEach(bin -> oldest.add(bin.nanos(), bin.records()));
      uncommitted.addFirst(new Batch(next.checkpointId(), next.startNanos(), oldest));
    }
  }

  /** Notes that the output up to this checkpoint is committed. */
  synchronized void committed(long checkpointId, long nowNanos) {
    while (!uncommitted.isEmpty() && uncommitted.element().checkpointId() <= checkpointId) {
      Batch batch = uncommitted.remove();
      long all = 0;
      for (ReadTimes.Bin bin : batch.reads().bins()) {
        sinceRead.add((nowNanos - bin.nanos()) / 1e6, bin.records());
        all += bin.records();
      }
      sinceCheckpoint.add((nowNanos - batch.startNanos()) / 1e6, all);
    }
  }

  /** Returns the waits that have ended since the last call, and the age of what still waits. */
  synchronized SinkWaits take(long nowNanos) {
    ReadTimes oldest = uncommitted.isEmpty() ? arrivals : uncommitted.element().reads();
    long age = oldest.bins().isEmpty() ? 0 : nowNanos - oldest.bins().get(0).nanos();
    SinkWaits.Builder waits = SinkWaits.newBuilder().setOldestMillis((age + 999_999) / 1_000_000);
    if (sinceRead.records() > 0) {
      waits.setSinceRead(sinceRead.toMessage()).setSinceCheckpoint(sinceCheckpoint.toMessage());
      sinceRead = new WaitHistogram();
      sinceCheckpoint = new WaitHistogram();
    }
    return waits.build();
  }
}
