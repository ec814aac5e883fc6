package io.cairn.coordinator.leader;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Claims the blob store as soon as there is a cluster to claim it for, and knows since when its
 * owner can be read. An agent that still finds none in its own store has another one. It looks on a
 * thread of its own, until that is known.
 */
public final class StoreClaim {
  private static final long PAUSE_MILLIS = 2_000;

  /** An agent looks every two seconds, and tells what it saw last. */
  private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ReplicatedState replica;
  private final BlobStore store;
  private volatile long seenNanos;
  private volatile boolean seen;

  /** Does not look yet. */
  public StoreClaim(ReplicatedState replica, BlobStore store) {
    this.replica = replica;
    this.store = store;
  }

  /** Begins to look. */
  public Repeated.Running start() {
    return new Repeated("claim the blob store", this::look).start("store-claim", 0, PAUSE_MILLIS);
  }

  /** Whether whoever looks into this store has seen its owner. */
  public boolean isSettled() {
    return seen && System.nanoTime() - seenNanos > SETTLED_NANOS;
  }

  /** Only the leader claims. What fails here is told by the leader's work, and by alarms. */
  private void look() {
    String cluster = replica.state().clusterId();
    if (seen || cluster.isEmpty()) {
      return;
    }
    try {
      if (replica.leadership().isReady()) {
        new BlobOwnership(store).check(cluster);
      }
      seenNanos = System.nanoTime();
      seen = StoreOwner.read(store).equals(cluster);
    } catch (IOException | RuntimeException again) { // clients of stores throw both
      seen = false;
    }
  }
}
