package io.cairn.simulation;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.AckRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** What is in the blob store, by its true listing, against what the log says should be. */
final class StoredFiles {
  private final World world;
  private final InMemoryBlobStore files;
  private final Set<String> condemned = new HashSet<>();

  StoredFiles(World world, InMemoryBlobStore files) {
    this.world = world;
    this.files = files;
  }

  /** Everything that a COMPLETED checkpoint needs is there, byte for byte. */
  void completed(JobState job, CheckpointState checkpoint) {
    String root = root(checkpoint);
    for (TaskProgress row : checkpoint.tasks().values()) {
      SnapshotHandle handle = row.handle();
      for (SegmentPath path : handle.segments()) {
        byte[] file = read(job, root + path.value());
        Violation.unless(file != null, "checkpoint %s lacks %s", checkpoint.id(), path);
        Violation.unless(
            new String(file, 0, path.value().length(), java.nio.charset.StandardCharsets.US_ASCII)
                .equals(path.value()),
            "%s has other bytes",
            path);
      }
      byte[] own = read(job, root + handle.segment().orElseThrow().value());
      int from = (int) handle.indexOffset();
      byte[] state = Arrays.copyOfRange(own, from, from + handle.indexLength());
      Violation.unless(
          Uploads.crc(state) == handle.indexCrc32c(), "%s is damaged", handle.segment());
    }
    Violation.unless(
        hasMetadata(files, job, checkpoint),
        "checkpoint %s is COMPLETED without its metadata in the store",
        checkpoint.id());
    if (read(job, metadata(checkpoint) + ".pending") == null
        && read(job, metadata(checkpoint)) == null) {
      world.count("completed from stored acks");
    }
  }

  private static boolean hasMetadata(
      InMemoryBlobStore store, JobState job, CheckpointState checkpoint) {
    try {
      byte[] metadata = new StoreReader(store).bytes(StorePaths.checkpoint(job.id(), checkpoint));
      return isOf(metadata, checkpoint);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Without a file, the log has no checksum, so the handles are compared. */
  private static boolean isOf(byte[] metadata, CheckpointState checkpoint) {
    try {
      return metadata != null
          && (checkpoint.completedInSegments()
              ? MetadataCodec.decode(metadata).handles().equals(checkpoint.tasks().handles())
              : MetadataCodec.stampOf(metadata).equals(checkpoint.metadata()));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Checks that a restore from the store alone would not choose stored acks that need the segment.
   */
  private void checkRestorePoint(JobId id, JobState job, String segment) {
    if (job == null || job.files().holders().isEmpty() || !segment.contains(AckRecord.MARK)) {
      return;
    }
    try {
      FoundCheckpoint found = new StoreReader(files).restorePoint(StorePaths.job(id));
      Violation.unless(
          found == null
              || files.exists(found.directory())
              || !found.segments().contains(new SegmentPath(segment)),
          "%s is deleted, and the store still offers %s",
          segment,
          found == null ? "" : found.directory());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Checks that a restore from the store alone would choose no checkpoint whose output an attempt
   * that starts now rolls back.
   */
  void attemptStarts(JobState job) {
    if (job.checkpoints().live().values().stream().noneMatch(one -> one.context().storesAcks())) {
      return;
    }
    try {
      FoundCheckpoint found = new StoreReader(files).restorePoint(StorePaths.job(job.id()));
      Violation.unless(
          found == null || found.metadata().checkpoint().compareTo(job.newestCompleted()) <= 0,
          "an attempt starts from checkpoint %s, and the store offers a newer one",
          job.newestCompleted());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the checkpoint is whole in its segments. */
  boolean isInSegments(JobState job, CheckpointState checkpoint) {
    return checkpoint.completedInSegments()
        && read(job, metadata(checkpoint) + ".pending") == null
        && hasMetadata(files, job, checkpoint);
  }

  /** What paths in its handles are relative to: a savepoint has all that it needs in its own. */
  private static String root(CheckpointState checkpoint) {
    SavepointInfo info = checkpoint.savepoint();
    return info == null ? "" : "savepoints/" + info.name() + "-" + checkpoint.id().value() + "/";
  }

  private static String metadata(CheckpointState checkpoint) {
    String own =
        checkpoint.savepoint() == null ? "checkpoints/" + checkpoint.id().value() + "/" : "";
    return own + root(checkpoint) + "_metadata";
  }

  /** The id in the path of a checkpoint's directory, or of something in it. */
  static CheckpointId checkpointIn(String path) {
    String directory = path.split("/", 5)[3];
    return new CheckpointId(Long.parseLong(directory.substring(directory.lastIndexOf('-') + 1)));
  }

  /** Whether the checkpoint's metadata can be restored from. */
  boolean isPublished(JobState job, CheckpointState checkpoint) {
    byte[] metadata = read(job, metadata(checkpoint));
    return isOf(metadata, checkpoint);
  }

  /** Takes note of what may be deleted from now on. */
  void condemned(JobState job) {
    for (SegmentPath path : job.files().condemned().all()) {
      condemned.add(job.id().value() + "/" + path);
    }
  }

  /**
   * Checks a deletion of a segment that begins. A former leader may delete a condemned segment so
   * late that its job has been forgotten. {@code job} is then null.
   */
  void mayDelete(JobId id, JobState job, String path) {
    SegmentPath segment = new SegmentPath(path);
    Violation.unless(job == null || !isNeeded(job, segment), "%s is deleted and needed", path);
    Violation.unless(
        condemned.contains(id.value() + "/" + path), "%s is deleted uncondemned", path);
    checkRestorePoint(id, job, path);
  }

  /** By the acks themselves, not by the product's own count of holders. */
  private static boolean isNeeded(JobState job, SegmentPath path) {
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      if (checkpoint.status().isUnfinished() || checkpoint.status() == CheckpointStatus.COMPLETED) {
        for (TaskProgress row : checkpoint.tasks().values()) {
          if (row.isAcked() && row.handle().segments().contains(path)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Files of the job that no checkpoint holds and that are not condemned. */
  void countOrphans(JobState job) {
    String root = "jobs/" + job.id().value() + "/";
    for (String file : files.paths()) {
      if (file.startsWith(root + "segments/")) {
        SegmentPath path = new SegmentPath(file.substring(root.length()));
        if (!job.files().isLive(path) && !job.files().condemned().contains(path)) {
          world.count("orphan: segment");
        }
      } else if (file.startsWith(root + "checkpoints/") && isOrphan(job, file)) {
        world.count("orphan: metadata");
      } else if (file.startsWith(root + "savepoints/") && isOrphan(job, file)) {
        world.count("orphan: of a savepoint");
      }
    }
  }

  private static boolean isOrphan(JobState job, String file) {
    CheckpointState checkpoint = job.checkpoint(checkpointIn(file));
    return checkpoint == null || checkpoint.status() == CheckpointStatus.DISCARDED;
  }

  private byte[] read(JobState job, String path) {
    return read("jobs/" + job.id().value() + "/" + path);
  }

  private byte[] read(String path) {
    try {
      return files.read(path);
    } catch (IOException e) {
      return null;
    }
  }
}
