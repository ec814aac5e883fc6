package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells a store that holds a cluster's checkpoints from an empty store or an old copy. It only
 * lists checkpoints, and its methods block on the store.
 */
final class StoredCheckpoints {
  private StoredCheckpoints() {}

  /** Returns whether the cluster has a completed checkpoint or savepoint. */
  static boolean exist(ClusterState state) {
    return state.jobs().entries().values().stream().anyMatch(job -> !job.completed().isEmpty());
  }

  /** Returns whether the cluster has checkpoints, and the store has the newest one of no job. */
  static boolean areAllMissing(BlobStore store, ClusterState state) throws IOException {
    for (JobState job : state.jobs().descendingValues()) {
      if (!job.completed().isEmpty() && hasNewest(store, job)) {
        return false;
      }
    }
    return exist(state);
  }

  /** Returns a job whose newest checkpoint the store lacks, or null if there is none. */
  static @Nullable JobState oneMissing(BlobStore store, ClusterState state) throws IOException {
    for (JobState job : state.jobs().descendingValues()) {
      if (!job.completed().isEmpty() && !hasNewest(store, job)) {
        return job;
      }
    }
    return null;
  }

  /**
   * A later checkpoint counts too, because it may have replaced the newest since the state was
   * read.
   */
  private static boolean hasNewest(BlobStore store, JobState job) throws IOException {
    List<CheckpointState> completed = job.completed();
    CheckpointState newest = completed.get(completed.size() - 1);
    if (store.exists(StorePaths.checkpoint(job.id(), newest))) {
      return true;
    }
    // A deleted savepoint has no successor, so the job's newest other checkpoint stands in for it.
    long least =
        job.newestCompleted().isNone() ? newest.id().value() : job.newestCompleted().value();
    return new StoreReader(store)
        .list(StorePaths.job(job.id())).stream()
            .anyMatch(found -> !found.savepoint() && found.id() >= least);
  }
}
