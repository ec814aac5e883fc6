package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Repeated;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Lets the leader close {@link AbandonedSegments}, on a thread of its own. */
public final class OpenFileWatch implements AutoCloseable {
  private static final long LOOK_MILLIS = 1_000;

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Daemons.named("open-files"));

  /** Starts the thread. */
  public OpenFileWatch(ReplicatedState replicated, BlobStore store) {
    AbandonedSegments segments = new AbandonedSegments(store);
    Runnable look =
        () -> {
          if (replicated.leadership().isReady() && AppendingStore.mayAppend(store)) {
            segments.look(replicated.state(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
          }
        };
    var unused =
        thread.scheduleWithFixedDelay(
            new Repeated("close abandoned segments", look),
            LOOK_MILLIS,
            LOOK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Interrupts a call that hangs in the store, and does not wait for it. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
