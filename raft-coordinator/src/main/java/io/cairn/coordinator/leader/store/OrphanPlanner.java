package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.leader.store.OrphanPlan.JobSpace;
import io.cairn.coordinator.leader.store.OrphanPlan.Kept;
import io.cairn.coordinator.leader.store.OrphanPlan.Orphan;
import io.cairn.coordinator.leader.store.OrphanPlan.Why;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.BlobInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files in a listing of the blob store are orphans. An orphan is a file that will
 * never be needed. It is either a checkpoint's metadata or a segment, which is a file with snapshot
 * data. A segment is live while a checkpoint in the replicated state refers to it. This class has
 * no side effects.
 *
 * <p>The result is correct only if the state was read linearizably <em>after</em> the listing was
 * made. Only then is it certain that the state is recent enough to know the job and the checkpoint
 * of each listed file.
 *
 * <p>The decisions rest on facts that never change. An ended checkpoint stays ended. A segment that
 * is not live and does not belong to a running checkpoint never becomes live. So any coordinator
 * may execute a plan at any later time, even twice. The age of a file plays no role.
 */
final class OrphanPlanner {
  private static final Pattern SEGMENT = Pattern.compile("([0-9]{1,18})-[0-9]{1,18}-.+\\.seg");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  private final ClusterState state;
  private final List<Orphan> metadata = new ArrayList<>();
  private final List<Orphan> segments = new ArrayList<>();
  private final List<Kept> kept = new ArrayList<>();
  private final List<JobSpace> space = new ArrayList<>();

  private OrphanPlanner(ClusterState state) {
    this.state = state;
  }

  static OrphanPlan plan(StoreListing listing, ClusterState readAfterwards) {
    OrphanPlanner planner = new OrphanPlanner(readAfterwards);
    listing.jobs().forEach(planner::job);
    List<Orphan> delete = new ArrayList<>(planner.metadata);
    delete.addAll(planner.segments);
    return new OrphanPlan(delete, planner.kept, planner.space);
  }

  private void job(StoreListing.JobFolder folder) {
    JobState job =
        NUMBER.matcher(folder.name()).matches()
            ? state.job(new JobId(Long.parseLong(folder.name())))
            : null;
    if (job == null) {
      for (BlobInfo file : folder.segments()) {
        keep(file, "its job is not in the state (any more)");
      }
      for (BlobInfo directory : folder.checkpoints()) {
        keep(directory, "its job is not in the state (any more)");
      }
      return;
    }
    Set<String> dead = new HashSet<>();
    for (BlobInfo directory : folder.checkpoints()) {
      if (checkpoint(job, directory)) {
        dead.add(StorePaths.metadata(directory.path()));
      }
    }
    List<String> unreadable = new ArrayList<>(folder.unreadable());
    unreadable.removeAll(dead);
    long live = 0;
    for (BlobInfo file : folder.segments()) {
      live += segment(job, file, folder, dead, unreadable);
    }
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    space.add(
        new JobSpace(job.id().value(), live, newest == null ? 0 : newest.tally().stateBytes()));
  }

  /** Returns whether the directory is an orphan, because its checkpoint is discarded. */
  private boolean checkpoint(JobState job, BlobInfo directory) {
    if (!directory.directory() || !NUMBER.matcher(directory.name()).matches()) {
      keep(directory, "it is not named like a checkpoint");
      return false;
    }
    CheckpointId id = new CheckpointId(Long.parseLong(directory.name()));
    if (isUnknown(job, id)) {
      keep(directory, "the log knows no checkpoint " + id + " of " + job.id());
      return false;
    }
    CheckpointState checkpoint = job.checkpoint(id);
    if (checkpoint != null && checkpoint.status() != CheckpointStatus.DISCARDED) {
      // the checkpoint is needed, or the leader's regular cleanup will delete it and log the
      // deletion
      return false;
    }
    metadata.add(
        new Orphan(
            directory.path(),
            Why.DEAD_METADATA,
            directory.length(),
            "checkpoint " + id + " of " + job.id() + " is discarded"));
    return true;
  }

  /** Classifies a segment. Returns its size if it is live, or else 0. */
  private long segment(
      JobState job,
      BlobInfo file,
      StoreListing.JobFolder folder,
      Set<String> dead,
      List<String> unreadable) {
    SegmentPath path = parse(file);
    Matcher name = SEGMENT.matcher(file.name());
    if (file.directory() || path == null || !name.matches()) {
      keep(file, "it is not named like a segment");
      return 0;
    }
    if (job.files().isLive(path)) {
      return file.length();
    }
    CheckpointId id = new CheckpointId(Long.parseLong(name.group(1)));
    if (!id.isNone() && id.equals(job.checkpoints().reserved())) {
      return 0;
    }
    if (isUnknown(job, id)) {
      keep(file, "the log knows no checkpoint " + id + " of " + job.id());
      return 0;
    }
    CheckpointState checkpoint = job.checkpoint(id);
    // Stored acks must keep their data until the checkpoint is marked as given up.
    boolean running =
        checkpoint != null
            && (checkpoint.status().isUnfinished()
                || (checkpoint.status() == CheckpointStatus.ABORTED
                    && checkpoint.context().storesAcks()));
    if (running || job.files().condemned().contains(path)) {
      return 0; // an ack may still name the segment, or the leader's regular cleanup is deleting it
    }
    if (!unreadable.isEmpty()) {
      keep(file, unreadable.get(0) + " cannot be read and could refer to it");
      return 0;
    }
    String referrer = referrer(folder, path, dead);
    if (referrer != null) {
      keep(file, referrer + " refers to it");
      return 0;
    }
    segments.add(
        new Orphan(
            file.path(),
            Why.DEAD_UPLOAD,
            file.length(),
            "checkpoint "
                + id
                + " of "
                + job.id()
                + " has ended, and nothing refers to this segment"));
    return 0;
  }

  private static @Nullable String referrer(
      StoreListing.JobFolder folder, SegmentPath path, Set<String> dead) {
    for (StoreListing.Reference reference : folder.referred()) {
      boolean alive = !dead.contains(StorePaths.metadata(reference.directory()));
      if (alive && reference.segments().contains(path.value())) {
        return reference.directory();
      }
    }
    return null;
  }

  private static boolean isUnknown(JobState job, CheckpointId id) {
    return id.value() < 1 || id.value() > job.lastCheckpoint().value();
  }

  private static @Nullable SegmentPath parse(BlobInfo file) {
    try {
      return new SegmentPath("segments/" + file.name());
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private void keep(BlobInfo file, String reason) {
    kept.add(new Kept(file.path(), file.length(), reason));
  }
}
