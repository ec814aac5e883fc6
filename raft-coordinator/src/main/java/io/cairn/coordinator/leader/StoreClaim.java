package io.cairn.coordinator.leader;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Claims the blob store for this cluster as soon as the cluster has an id. To claim the store is to
 * write the cluster's id into the store's owner file.
 *
 * <p>This class also records when it first read that file. If an agent still finds no owner file
 * some time later, the agent must be using a different store. A dedicated thread tries periodically
 * until it has read the owner file.
 */
public final class StoreClaim {
  private static final long PAUSE_MILLIS = 2_000;

  /**
   * How long after the owner file appears every agent must have seen it. An agent looks for the
   * file every two seconds, and reports the result of its last look when it registers.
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
   * Returns whether the owner file has existed for long enough that every agent that uses this
   * store must have seen it.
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
    } catch (IOException | RuntimeException again) { // store clients throw unchecked exceptions too
      seen = false;
    }
  }
}
