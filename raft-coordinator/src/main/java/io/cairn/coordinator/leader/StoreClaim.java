package io.cairn.coordinator.leader;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Claims the blob store as soon as the cluster has an id, and records since when the owner file has
 * been readable. An agent that still finds no owner after that must be using a different store. The
 * check runs on its own thread until it has seen the owner.
 */
public final class StoreClaim {
  private static final long PAUSE_MILLIS = 2_000;

  /**
   * How long it takes until every agent has seen the owner. An agent checks every two seconds, and
   * reports its last result.
   */
  private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ReplicatedState replica;
  private final BlobStore store;
  private volatile long seenNanos;
  private volatile boolean seen;

  /** Creates a claim that is not started yet. */
  public StoreClaim(ReplicatedState replica, BlobStore store) {
    this.replica = replica;
    this.store = store;
  }

  /** Starts the periodic check. */
  public Repeated.Running start() {
    return new Repeated("claim the blob store", this::look).start("store-claim", 0, PAUSE_MILLIS);
  }

  /**
   * Returns whether the owner file has existed for long enough that every agent of this store must
   * have seen it.
   */
  public boolean isSettled() {
    return seen && System.nanoTime() - seenNanos > SETTLED_NANOS;
  }

  /**
   * Checks the owner. Only the leader claims the store. Failures are not logged here, because the
   * leader's other work and the alarms report them.
   */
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
    } catch (IOException | RuntimeException again) { // clients of stores throw both kinds
      seen = false;
    }
  }
}
