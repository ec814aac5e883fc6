package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the marks of {@linkplain GivenUp given-up checkpoints} that no restore needs any more. That
 * is so once the job can go back to no checkpoint that is older than the mark.
 */
final class OutdatedMarks {
  private OutdatedMarks() {}

  /** The state may be of any age, because a mark that is outdated stays so. This method blocks. */
  static OrphanPlan plan(BlobStore store, ClusterState state) throws IOException {
    StoreReader reader = new StoreReader(store);
    List<OrphanPlan.Orphan> delete = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      String directory = StorePaths.job(job.id());
      for (GivenUp ids : reader.givenUp(directory)) {
        if (isOutdated(job, ids)) {
          delete.add(
              new OrphanPlan.Orphan(
                  StorePaths.mark(directory, ids),
                  OrphanPlan.Why.DEAD_METADATA,
                  0,
                  "checkpoint " + ids.last() + " of " + job.id() + " is discarded"));
        }
      }
    }
    return new OrphanPlan(delete, List.of(), List.of());
  }

  private static boolean isOutdated(JobState job, GivenUp ids) {
    List<CheckpointState> retained = job.checkpoints().retained();
    return retained.isEmpty()
        ? job.status().isEnded() && job.checkpoints().live().isEmpty()
        : retained.get(0).id().compareTo(ids.last()) > 0;
  }
}
