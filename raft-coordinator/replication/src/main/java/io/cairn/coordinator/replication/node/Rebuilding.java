package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.disk.RebuildMark;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows a rebuilt replica to vote again once it has caught up. A replica is rebuilt when it starts
 * with an empty disk and copies the log from the others. It may have forgotten the votes that it
 * cast and the entries that it acknowledged, so it must not vote at first.
 *
 * <p>The replica has caught up when a linearizable read succeeds. A majority has then confirmed the
 * leader, and this replica has every entry that it ever helped to commit. Its forgotten votes no
 * longer matter either, because no other candidate can still win the confirmed leader's term or an
 * earlier term. See docs/decisions/votes-after-a-rebuild.md.
 *
 * <p>This class is thread-safe and does its work on the given executor.
 */
final class Rebuilding {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuilding.class);
  private static final long PAUSE_MILLIS = 100;

  private final RebuildMark mark;
  private final Supplier<Leadership> leadership;
  private final Executor executor;

  Rebuilding(RebuildMark mark, Supplier<Leadership> leadership, Executor executor) {
    this.mark = mark;
    this.leadership = leadership;
    this.executor = executor;
  }

  /** Returns whether the replica must not vote yet. */
  boolean isUnfinished() {
    return mark.isHere();
  }

  /** Retries a read until the replica has caught up or the executor is shut down. */
  void watch(LinearizableReads reads, LongSupplier appliedIndex) {
    if (!mark.isHere()) {
      return;
    }
    if (leadership.get().leaderId().isEmpty()) {
      later(reads, appliedIndex);
      return;
    }
    var unused =
        reads
            .read(appliedIndex::getAsLong)
            .whenCompleteAsync(
                (index, failure) -> {
                  if (failure != null || !rebuilt(index)) {
                    later(reads, appliedIndex);
                  }
                },
                executor); // Clearing the mark waits for the disk.
  }

  private void later(LinearizableReads reads, LongSupplier appliedIndex) {
    try {
      CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
          .execute(() -> watch(reads, appliedIndex));
    } catch (RejectedExecutionException closed) {
      LOG.debug("the replica was closed before it had caught up");
    }
  }

  private boolean rebuilt(long index) {
    if (cleared()) {
      LOG.info("caught up with the leader at index {}; this replica may vote from now on", index);
      return true;
    }
    return false;
  }

  /**
   * Allows the replica to vote, by removing the marker on disk that forbids voting. Returns false
   * if the marker cannot be removed.
   */
  boolean cleared() {
    try {
      mark.clear();
      return true;
    } catch (IOException e) {
      LOG.error("cannot record on disk that this replica may vote", e);
      return false;
    }
  }
}
