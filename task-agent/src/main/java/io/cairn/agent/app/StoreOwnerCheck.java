package io.cairn.agent.app;

import io.cairn.agent.OneLine;
import io.cairn.process.threads.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which cluster owns this agent's blob store, and keeps checking until the store has an
 * owner. With this information, the coordinators refuse an agent that is configured with a
 * different store than theirs. The check runs on its own thread, because a store may hang.
 */
final class StoreOwnerCheck implements AutoCloseable {
  private static final long PAUSE_MILLIS = 2_000;

  private static final long PATIENCE_MILLIS = 10_000;

  /** This gives about one warning a minute. */
  private static final int FAILURES_PER_WARNING = 30;

  private static final Logger log = LoggerFactory.getLogger(StoreOwnerCheck.class);

  private final BlobStore store;
  private volatile Runnable onLateResult = () -> {};
  private int failures;
  private Repeated.@Nullable Running looking;
  private volatile Optional<String> owner = Optional.empty();

  private final CountDownLatch looked = new CountDownLatch(1);

  /** Creates a check that is not started yet. */
  StoreOwnerCheck(BlobStore store) {
    this.store = store;
  }

  /**
   * Starts the check, and waits up to ten seconds for the first result, so that the agent's first
   * hello message to a coordinator can include that result. The first request to an object store
   * takes seconds.
   */
  void start() {
    looking =
        new Repeated("look at the blob store", this::look).start("store-look", 0, PAUSE_MILLIS);
    try {
      boolean unused = looked.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the id of the cluster that owns the store. The optional holds an empty string if the
   * store has no owner. It holds no value if the store could not be read.
   */
  Optional<String> owner() {
    return owner;
  }

  /**
   * Sets the action for a first result that comes after {@link #start} has returned. The agent may
   * have registered without the result by then.
   */
  void onLateResult(Runnable action) {
    onLateResult = action;
  }

  private void look() {
    if (owner.orElse("").isEmpty()) {
      try {
        boolean isFirst = owner.isEmpty();
        owner = Optional.of(StoreOwner.read(store));
        if (isFirst) {
          onLateResult.run();
        }
      } catch (IOException | RuntimeException unknown) {
        // store clients throw both checked and unchecked exceptions
        owner = Optional.empty();
        if (failures++ % FAILURES_PER_WARNING == 0) {
          log.warn("cannot read the blob store: {}", OneLine.of(unknown));
        }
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
