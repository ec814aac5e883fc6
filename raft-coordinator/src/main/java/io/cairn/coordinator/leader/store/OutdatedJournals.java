package io.cairn.coordinator.leader.store;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the journals of 0.7.0 that no restore needs any more. That is so once no leader of that
 * release can return, and every checkpoint that may be in them has its own file.
 */
final class OutdatedJournals {
  private OutdatedJournals() {}

  /**
   * The state may be of any age, because no journal is written at its level. This method blocks.
   */
  static OrphanPlan plan(BlobStore store, ClusterState state) throws IOException {
    List<OrphanPlan.Orphan> delete = new ArrayList<>();
    for (JobState job :
        state.hasLevel(SinceLevel.STORED_ACKS) ? state.jobs().values() : List.<JobState>of()) {
      // The oldest goes first, because a newer one may say that its checkpoints have ended.
      List<BlobInfo> journals =
          AppendingStore.mayAppend(store)
              ? store.list(StorePaths.journals(StorePaths.job(job.id())))
              : List.of();
      if (!journals.isEmpty() && hasAllFiles(store, job)) {
        for (BlobInfo journal : journals) {
          delete.add(
              new OrphanPlan.Orphan(
                  journal.path(),
                  OrphanPlan.Why.DEAD_METADATA,
                  journal.length(),
                  "the checkpoints of " + job.id() + " have left this journal"));
        }
      }
    }
    return new OrphanPlan(delete, List.of(), List.of());
  }

  private static boolean hasAllFiles(BlobStore store, JobState job) throws IOException {
    for (CheckpointState one : job.checkpoints().live().values()) {
      boolean needsFile =
          !one.status().hasEnded() && !one.status().wantsAcks() && !one.context().storesAcks();
      if (needsFile && !store.exists(StorePaths.metadata(StorePaths.checkpoint(job.id(), one)))) {
        return false;
      }
    }
    return true;
  }
}
