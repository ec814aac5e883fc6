package io.cairn.agent.snapshot;

import io.cairn.agent.OneLine;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the local snapshots of each job's newest completed checkpoint, so that a restart after a
 * power loss need not download them.
 *
 * <p>No checkpoint waits for these syncs. Before its completion, a local snapshot only has to
 * survive a kill of the process, because a job waits for a lost agent for less time than a machine
 * needs to boot. The checksums reveal whatever a power loss has damaged.
 *
 * <p>This class occupies at most one worker, and skips checkpoints if the disk is too slow for all
 * of them. It is thread-safe.
 */
final class CompletedSnapshots {

  private static final Logger log = LoggerFactory.getLogger(CompletedSnapshots.class);

  private final LocalSnapshots local;
  private final Executor workers;

  // These fields are guarded by this object's lock.
  private final Map<Long, Long> unsyncedByJob = new LinkedHashMap<>();
  private boolean syncing;

  CompletedSnapshots(LocalSnapshots local, Executor workers) {
    this.local = local;
    this.workers = workers;
  }

  /** Queues the sync of a checkpoint's snapshots. It replaces a queued sync of the same job. */
  synchronized void completed(long jobId, long checkpointId) {
    unsyncedByJob.put(jobId, checkpointId);
    if (!syncing) {
      syncNext();
    }
  }

  private synchronized void syncNext() {
    syncing = !unsyncedByJob.isEmpty();
    if (syncing) {
      Map.Entry<Long, Long> first = unsyncedByJob.entrySet().iterator().next();
      long jobId = first.getKey();
      long checkpointId = first.getValue();
      unsyncedByJob.remove(jobId);
      workers.execute(() -> sync(jobId, checkpointId));
    }
  }

  private void sync(long jobId, long checkpointId) {
    try {
      local.sync(jobId, checkpointId);
    } catch (NoSuchFileException | ClosedByInterruptException e) {
      // The snapshots have been deleted, or the agent is stopping.
    } catch (IOException e) {
      log.warn(
          "the local snapshots of checkpoint {} of job {} may not survive a power loss: {}",
          checkpointId,
          jobId,
          OneLine.of(e));
    } finally {
      syncNext();
    }
  }
}
