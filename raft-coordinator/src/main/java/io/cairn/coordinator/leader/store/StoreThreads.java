package io.cairn.coordinator.leader.store;

import io.cairn.process.threads.Daemons;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The thread pools for the leader's work on the blob store. Each kind of work has its own pool, so
 * that one kind never has to wait for another.
 *
 * @param deciding writes the metadata files of checkpoints under a temporary name
 * @param publishing renames those files to their final name
 * @param deleting deletes files that no checkpoint needs any more
 */
public record StoreThreads(
    ExecutorService deciding, ExecutorService publishing, ExecutorService deleting)
    implements AutoCloseable {
  private static final int DECIDING_THREADS = 4;
  private static final int PUBLISHING_THREADS = 2;
  private static final int DELETING_THREADS = 2;

  /** Creates pools of daemon threads, which start with their first task. */
  public static StoreThreads start() {
    return new StoreThreads(
        pool("store-decide", DECIDING_THREADS),
        pool("store-publish", PUBLISHING_THREADS),
        pool("store-delete", DELETING_THREADS));
  }

  /**
   * Stops the threads. Calls that hang in the store are interrupted, and this method does not wait
   * for them to return.
   */
  @Override
  public void close() {
    deciding.shutdownNow();
    publishing.shutdownNow();
    deleting.shutdownNow();
  }

  private static ExecutorService pool(String name, int threads) {
    return Executors.newFixedThreadPool(threads, Daemons.named(name));
  }
}
