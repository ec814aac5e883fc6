package io.cairn.coordinator.replication.node;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reacts when the leader cannot read its own snapshot while another replica needs it. The leader
 * transfers leadership, so that another replica can serve the snapshot. It also writes a new
 * snapshot from memory. If that write fails too, the disk is broken and the replica halts. Only one
 * thread may use this class.
 */
final class UnreadableSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableSnapshot.class);

  /** The minimum time between two reactions, because the follower keeps repeating its request. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final BooleanSupplier handOver;
  private final Runnable writeSnapshot;
  private final LongSupplier nanoClock;
  private long lastNanos;

  /** Creates an instance from the actions that transfer leadership and write a new snapshot. */
  UnreadableSnapshot(BooleanSupplier handOver, Runnable writeSnapshot, LongSupplier nanoClock) {
    this.handOver = handOver;
    this.writeSnapshot = writeSnapshot;
    this.nanoClock = nanoClock;
    this.lastNanos = nanoClock.getAsLong() - PAUSE_NANOS;
  }

  void found(String why) {
    long now = nanoClock.getAsLong();
    if (now - lastNanos < PAUSE_NANOS) {
      return;
    }
    lastNanos = now;
    LOG.error(
        "another coordinator needs this one's snapshot, which cannot be read ({}); look at this"
            + " machine's disk",
        why);
    if (handOver.getAsBoolean()) {
      LOG.warn("transferring leadership, so that another coordinator can serve its snapshot");
    }
    writeSnapshot.run();
  }
}
