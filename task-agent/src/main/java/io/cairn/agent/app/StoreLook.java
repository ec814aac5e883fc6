package io.cairn.agent.app;

import io.cairn.process.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Looks whose the blob store of this agent is, until it is somebody's: coordinators refuse an agent
 * that has another store than they. On a thread of its own, as a store may hang.
 */
final class StoreLook implements AutoCloseable {
  private static final long PAUSE_MILLIS = 2_000;

  private static final long PATIENCE_MILLIS = 1_000;

  private final BlobStore store;
  private Repeated.@Nullable Running looking;
  private volatile Optional<String> owner = Optional.empty();

  private final CountDownLatch looked = new CountDownLatch(1);

  /** Does not look yet. */
  StoreLook(BlobStore store) {
    this.store = store;
  }

  /** Returns when the store has answered, or takes longer than that: so the first hello knows. */
  void start() {
    looking =
        new Repeated("look at the blob store", this::look).start("store-look", 0, PAUSE_MILLIS);
    try {
      boolean unused = looked.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The cluster's id; an empty text: nobody's; empty: it is not known. */
  Optional<String> owner() {
    return owner;
  }

  private void look() {
    if (owner.orElse("").isEmpty()) {
      try {
        owner = Optional.of(StoreOwner.read(store));
      } catch (IOException | RuntimeException unknown) { // clients of stores throw both
        owner = Optional.empty();
      }
      looked.countDown();
    }
  }

  @Override
  public void close() {
    if (looking != null) {
      looking.close();
    }
  }
}
