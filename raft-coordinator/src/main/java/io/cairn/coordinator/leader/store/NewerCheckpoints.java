package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.OldLogEvent.AdoptedCheckpoint;
import io.cairn.coordinator.state.event.OldLogEvent.DeletedCheckpoint;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.rules.oldlog.AdoptionRules;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the checkpoints in the blob store that this cluster has taken, but that its log lacks.
 *
 * <p>Metadata is written only after the log has all acks, and is published only after the log has
 * completed the checkpoint. A file that is ahead of a state which was read <em>after</em> it thus
 * proves that the log has lost entries. This class is thread-safe, and its methods block.
 */
public final class NewerCheckpoints {

  private static final Pattern ID = Pattern.compile("(?:.*-)?([1-9][0-9]{0,17})");

  /** A job adopts savepoints up to so much metadata, because all must fit into one log entry. */
  private static final long MAX_METADATA_BYTES = 4 << 20;

  private final BlobStore store;
  private final Supplier<ClusterState> state;

  /** The directory of a checkpoint or a savepoint. */
  private record Directory(JobId job, CheckpointId id, String path) {}

  private record Found(StoredMetadata metadata, MetadataStamp stamp, boolean published) {}

  /** Published metadata cannot be decoded. */
  private static final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1;

    UnreadableException(Directory directory, IOException cause) {
      super(directory.path() + ": " + cause.getMessage(), cause);
    }
  }

  /**
   * Creates a search.
   *
   * @param state gives the leader's current state. A finding counts only if it still leads
   *     afterwards
   */
  public NewerCheckpoints(BlobStore store, Supplier<ClusterState> state) {
    this.store = JournalView.ofOwn(store);
    this.state = state;
  }

  /** Describes a checkpoint of any job that the log lacks, if there is one. */
  public Optional<String> evidence() throws IOException {
    for (JobId job : jobs()) {
      Optional<String> evidence = evidence(job);
      if (evidence.isPresent()) {
        return evidence;
      }
    }
    return Optional.empty();
  }

  /** Describes the newest checkpoint of this job that the log lacks, if there is one. */
  public Optional<String> evidence(JobId job) throws IOException {
    for (Directory directory : newestFirst(job)) {
      if (isAhead(directory, true) && holdsEvidence(directory)) {
        return Optional.of(
            "the store has checkpoint %s of %s, which the log lacks"
                .formatted(directory.id(), job));
      }
    }
    // A journal says that these ids have ended, so they must not be given out again.
    long last = store instanceof JournalView view ? view.journals(StorePaths.job(job)).last() : 0;
    JobState known = state.get().job(job);
    return known != null && last > known.lastCheckpoint().value()
        ? Optional.of(
            "the store knows checkpoint %d of %s, which the log lacks".formatted(last, job))
        : Optional.empty();
  }

  private boolean holdsEvidence(Directory directory) throws IOException {
    // A pending file that the log expects is not read, because its writer may have died in it.
    if (!isAhead(directory, false) && !store.exists(StorePaths.metadata(directory.path()))) {
      return false;
    }
    try {
      Found found = read(directory);
      return found != null && isAhead(directory, found.published());
    } catch (UnreadableException e) {
      // The directory of an unknown job may be another cluster's, or a copy that is under way.
      return state.get().job(directory.job()) != null && isAhead(directory, true);
    }
  }

  /** Returns whether the log cannot explain a metadata file in this directory. */
  private boolean isAhead(Directory directory, boolean published) {
    ClusterState now = state.get();
    JobState job = now.job(directory.job());
    if (job == null) {
      return AdoptionRules.isUnallocated(now, directory.job());
    }
    CheckpointState known = job.checkpoint(directory.id());
    if (known == null) {
      // A job that has never run may have inherited ids, but has written no file.
      return directory.id().compareTo(job.lastCheckpoint()) > 0
          || (job.attempt() == null && !job.hasRequestedCheckpoints());
    }
    return published ? !known.wasCompleted() : known.acks() < known.taskCount();
  }

  /**
   * Returns the adoption for the next job that needs one, or else the end of the adoption. Jobs
   * come in the order of their ids, because an unknown job below a known one counts as forgotten.
   *
   * @param afterJob the id of the last job that has been dealt with, or 0
   */
  public OldLogEvent nextAdoption(long afterJob) throws IOException {
    for (JobId job : jobs()) {
      if (job.value() > afterJob && (evidence(job).isPresent() || isInDoubt(job))) {
        return new OldLogEvent.CheckpointsAdopted(job, toAdopt(job));
      }
    }
    return new OldLogEvent.AdoptionEnded("", deleted());
  }

  /** Returns the completed checkpoints and savepoints whose metadata is missing from the store. */
  private List<DeletedCheckpoint> deleted() throws IOException {
    List<DeletedCheckpoint> deleted = new ArrayList<>();
    for (JobState job : state.get().jobs().values()) {
      for (CheckpointState checkpoint : job.completed()) {
        String directory = StorePaths.checkpoint(job.id(), checkpoint);
        // The pending file is checked first, because a former leader may be renaming it.
        if (!store.exists(StorePaths.pending(directory))
            && !store.exists(StorePaths.metadata(directory))) {
          deleted.add(new DeletedCheckpoint(job.id(), checkpoint.id()));
        }
      }
    }
    return deleted;
  }

  /**
   * The lost entries may have completed a COMMITTING checkpoint. They may also have given the id of
   * a submission that had never committed to another job.
   */
  private boolean isInDoubt(JobId id) throws IOException {
    JobState job = state.get().job(id);
    return job != null
        && (!job.unfinished().isEmpty()
            || (!job.hasRequestedCheckpoints() && !toAdopt(id).isEmpty()));
  }

  private List<AdoptedCheckpoint> toAdopt(JobId job) throws IOException {
    List<AdoptedCheckpoint> adopted = new ArrayList<>();
    boolean hasNewest = false;
    long bytes = 0;
    for (Directory directory : newestFirst(job)) {
      Found found =
          hasNewest && !directory.path().contains("/savepoints/") ? null : read(directory);
      if (found == null
          || (!found.published() && (wasAborted(directory) || wasDeleted(directory, found)))) {
        continue;
      }
      // Sinks may commit before the metadata is published, so a pending file counts too.
      boolean newest = !hasNewest && found.metadata().mayBeCommitted(found.published());
      bytes += found.stamp().length();
      if (newest || (found.published() && bytes <= MAX_METADATA_BYTES)) {
        adopted.add(adopted(found));
      }
      hasNewest |= newest;
    }
    return adopted;
  }

  /** Returns whether the log has aborted the checkpoint after its last ack. */
  private boolean wasAborted(Directory directory) {
    JobState job = state.get().job(directory.job());
    CheckpointState known = job == null ? null : job.checkpoint(directory.id());
    return known != null && known.abort() != null && !isAhead(directory, false);
  }

  /**
   * Returns whether every segment that holds an index of this checkpoint is missing. A former
   * leader has then written the pending file after the checkpoint was deleted. If only some are
   * gone, the checkpoint is damaged, and to skip it would repeat output unnoticed.
   */
  private boolean wasDeleted(Directory directory, Found found) throws IOException {
    StoredMetadata stored = found.metadata();
    String root = stored.savepoint().isEmpty() ? StorePaths.job(stored.job()) : directory.path();
    List<SegmentPath> segments =
        stored.handles().stream().flatMap(handle -> handle.segment().stream()).distinct().toList();
    for (SegmentPath segment : segments) {
      if (store.exists(root + "/" + segment.value())) {
        return false;
      }
    }
    return !segments.isEmpty();
  }

  private static AdoptedCheckpoint adopted(Found found) {
    StoredMetadata stored = found.metadata();
    List<Ack> acks = new ArrayList<>();
    stored.handles().forEach(handle -> acks.add(new Ack(acks.size(), handle, SnapshotStats.NONE)));
    return new AdoptedCheckpoint(
        stored.spec(),
        new CheckpointEvent.AckRun(stored.job(), stored.attempt(), stored.checkpoint(), acks),
        stored.kind(),
        stored.savepoint(),
        stored.requestedWallMillis(),
        new CounterFloors(stored.floors().job(), stored.floors().incarnation()),
        found.stamp(),
        stored.servesRestarts());
  }

  /** Returns the jobs that may have taken checkpoints after the end of the log. */
  private SortedSet<JobId> jobs() throws IOException {
    ClusterState now = state.get();
    if (!StoreOwner.read(store).equals(now.clusterId())
        && StoredCheckpoints.areAllMissing(store, now)) {
      throw ForeignStoreException.withoutCheckpoints(); // An unmounted volume proves nothing.
    }
    SortedSet<JobId> jobs = new TreeSet<>();
    for (JobState job : now.jobs().values()) {
      // A job can fail or be cancelled between the restore and this search.
      if (job.status() != JobStatus.FINISHED) {
        jobs.add(job.id());
      }
    }
    for (BlobInfo each : store.list("jobs")) {
      if (each.directory()
          && each.name().matches("[1-9][0-9]{0,11}")
          && AdoptionRules.isUnallocated(now, new JobId(Long.parseLong(each.name())))) {
        jobs.add(new JobId(Long.parseLong(each.name())));
      }
    }
    return jobs;
  }

  private List<Directory> newestFirst(JobId job) throws IOException {
    List<Directory> all = new ArrayList<>();
    for (String kind : List.of("/checkpoints", "/savepoints")) {
      for (BlobInfo each : store.list(StorePaths.job(job) + kind)) {
        Matcher id = ID.matcher(each.name());
        if (each.directory() && id.matches()) {
          all.add(new Directory(job, new CheckpointId(Long.parseLong(id.group(1))), each.path()));
        }
      }
    }
    all.sort(Comparator.comparing(Directory::id).reversed());
    return all;
  }

  /** Returns the metadata that a leader of this cluster has written there, or else null. */
  private @Nullable Found read(Directory directory) throws IOException {
    byte[] published = WholeFiles.read(store, StorePaths.metadata(directory.path()));
    byte[] file =
        published == null
            ? WholeFiles.read(store, StorePaths.pending(directory.path()))
            : published;
    if (file == null || (published == null && !MetadataCodec.endsWithItsChecksum(file))) {
      return null; // The writer has not finished, so the checkpoint has not completed.
    }
    StoredMetadata stored;
    try {
      stored = MetadataCodec.decode(file);
    } catch (IOException e) {
      throw new UnreadableException(directory, e);
    }
    String place =
        stored.savepoint().isEmpty()
            ? "checkpoints/" + stored.checkpoint().value()
            : SavepointName.directory(stored.savepoint(), stored.checkpoint());
    boolean own =
        stored.clusterId().equals(state.get().clusterId())
            && directory.path().equals(StorePaths.job(stored.job()) + "/" + place)
            && !store.exists(directory.path() + "/_imported");
    return own ? new Found(stored, MetadataCodec.stampOf(file), published != null) : null;
  }
}
