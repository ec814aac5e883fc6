package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the metadata file of a job's newest checkpoint again if it is missing, damaged or
 * unreadable. The cluster itself restores a job from the replicated state, but a backup and another
 * cluster need that file. The listing has read every such file, so a sound one costs no request
 * here. Only one thread at a time may use this class.
 */
final class MetadataRepair {
  private static final Logger log = LoggerFactory.getLogger(MetadataRepair.class);

  private final BlobStore store;
  private final MetadataFiles files;
  private final Supplier<ClusterState> latest;

  /** Creates an instance. {@code latest} returns the newest state that the leader has applied. */
  MetadataRepair(BlobStore store, Supplier<ClusterState> latest) {
    this.store = store;
    this.files = new MetadataFiles(store);
    this.latest = latest;
  }

  /**
   * Repairs the files that the listing has not read.
   *
   * @param before the state that was read before the listing was made
   */
  void run(ClusterState before, StoreListing listing, FileLosses.Round losses) {
    Set<String> read = new HashSet<>();
    listing.jobs().forEach(job -> job.referred().forEach(each -> read.add(each.directory())));
    for (JobState job : before.jobs().values()) {
      CheckpointState newest = job.checkpoint(job.newestCompleted());
      if (newest != null
          && !read.contains(StorePaths.checkpoint(job.id(), newest))
          && !losses.hasSegmentOf(job.id()) // The job is about to replace the whole checkpoint.
          && isNeeded(job, newest)) {
        repair(before, job, newest, losses);
      }
    }
  }

  private boolean isNeeded(JobState job, CheckpointState checkpoint) {
    JobState now = latest.get().job(job.id());
    return now != null && !now.status().isEnded() && now.newestCompleted().equals(checkpoint.id());
  }

  private void repair(
      ClusterState state, JobState job, CheckpointState newest, FileLosses.Round losses) {
    String directory = StorePaths.checkpoint(job.id(), newest);
    String why = "";
    try {
      why = defect(directory, MetadataCodec.stampOf(state, job.id(), newest.id()));
      if (!why.isEmpty() && isNeeded(job, newest)) {
        new BlobOwnership(store).check(state);
        files.replace(
            directory,
            MetadataCodec.stampOf(state, job.id(), newest.id()),
            MetadataCodec.encode(state, job.id(), newest.id()));
        log.warn("{}; the file has been written again", why);
        losses.ofMetadata(job.id(), why, true);
      }
    } catch (IOException e) {
      log.warn("the metadata in {} cannot be checked or repaired: {}", directory, e.toString());
      if (!why.isEmpty()) {
        losses.ofMetadata(job.id(), why, false);
      }
    }
  }

  /**
   * Returns what is wrong with the file, or an empty string if it is sound or not yet published.
   */
  private String defect(String directory, MetadataStamp stamp) throws IOException {
    String path = StorePaths.metadata(directory);
    try {
      if (!store.exists(path)) {
        return StoreReader.isGone(store, directory) ? FileReads.missing(path) : "";
      }
      return files.matches(path, stamp) ? "" : FileReads.damaged(path);
    } catch (IOException e) {
      if (StoreTrouble.isDenial(e)) {
        return FileReads.denied(e);
      }
      throw e;
    }
  }
}
