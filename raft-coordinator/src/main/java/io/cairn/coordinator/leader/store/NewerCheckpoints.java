package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.OldLogEvent.AdoptedCheckpoint;
import io.cairn.coordinator.state.event.OldLogEvent.DeletedCheckpoint;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.rules.checkpoints.ReportRules;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import io.cairn.coordinator.state.rules.oldlog.AdoptionRules;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.DamagedMetadataException;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the checkpoints in the blob store that this cluster has taken, but that its log lacks.
 *
 * <p>Metadata is written only after the log has all acks, and is published only after the log has
 * completed the checkpoint. A file that is ahead of a state which was read <em>after</em> it thus
 * proves that the log has lost entries. Stored acks are ahead of the log all the time, but never by
 * more than its reserved checkpoint. An instance serves one search, and its methods block.
 */
public final class NewerCheckpoints {

  /** A directory with a higher number is not that of a job. */
  private static final long MAX_JOB = 999_999_999_999L;

  /** A job adopts savepoints up to so much metadata, because all must fit into one log entry. */
  private static final long MAX_METADATA_BYTES = 4 << 20;

  private final BlobStore store;
  private final StoreReader reader;
  private final Supplier<ClusterState> state;

  /** The directory of a checkpoint or a savepoint. */
  private record Directory(JobId job, CheckpointId id, String path) {}

  /**
   * Creates a search.
   *
   * @param state gives the leader's current state. A finding counts only if it still leads
   *     afterwards
   */
  public NewerCheckpoints(BlobStore store, Supplier<ClusterState> state) {
    this.store = store;
    this.reader = new StoreReader(store);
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
    // The store shows that these ids have been used, so they must not be given out again.
    long last = reader.lastKnownId(StorePaths.job(job));
    List<GivenUp> givenUp = reader.givenUp(StorePaths.job(job));
    JobState known = state.get().job(job);
    if (known == null) {
      return Optional.empty();
    }
    if (last > Math.max(known.lastCheckpoint().value(), known.checkpoints().reserved().value())) {
      return Optional.of(
          "the store knows checkpoint %d of %s, which the log lacks".formatted(last, job));
    }
    return Stream.concat(known.checkpoints().retained().stream(), known.unfinished().stream())
        .filter(alive -> givenUp.stream().anyMatch(ids -> ids.covers(alive.id())))
        .findFirst()
        .map(
            alive ->
                "the store shows that checkpoint %s of %s was given up, which the log lacks"
                    .formatted(alive.id(), job));
  }

  private boolean holdsEvidence(Directory directory) throws IOException {
    // A pending file that the log expects is not read, because its writer may have died in it.
    if (!isAhead(directory, false)
        && reader.status(directory.path()) != StoreReader.Status.COMPLETED) {
      return false;
    }
    try {
      FoundCheckpoint found = read(directory);
      return found != null && isAhead(directory, found.completed());
    } catch (DamagedMetadataException e) {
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
    if (directory.id().equals(job.checkpoints().reserved())) {
      return published;
    }
    if (known == null) {
      // A job that has never run may have inherited ids, but has written no file.
      return directory.id().compareTo(job.lastCheckpoint()) > 0
          || (job.attempt() == null && !job.hasRequestedCheckpoints());
    }
    return published ? !known.wasCompleted() : !known.mayBeWholeInStore();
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
        if (reader.status(StorePaths.checkpoint(job.id(), checkpoint))
            == StoreReader.Status.ABSENT) {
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
            || mayHaveStoredAcksAhead(job)
            || (!job.hasRequestedCheckpoints() && !toAdopt(id).isEmpty()));
  }

  private static boolean mayHaveStoredAcksAhead(JobState job) {
    return job.checkpoints().live().tailMap(job.newestCompleted(), false).values().stream()
        .anyMatch(one -> one.context().storesAcks());
  }

  /**
   * Returns the events that log the stored acks of each undecided checkpoint that is whole in the
   * store. Lost entries may have completed it without any further trace, so it must not be aborted.
   */
  public List<Event> storedAcks() throws IOException {
    List<Event> events = new ArrayList<>();
    for (JobState known : state.get().jobs().values()) {
      JobState job = ReservationRules.withReservedBegun(state.get(), known);
      for (CheckpointState open : job.unfinished()) {
        FoundCheckpoint found =
            open.context().storesAcks() && open.status().wantsAcks()
                ? read(new Directory(job.id(), open.id(), StorePaths.checkpoint(job.id(), open)))
                : null;
        if (found != null) {
          events.add(new CheckpointEvent.CheckpointBegun(job.id(), open.id(), 0));
          events.addAll(acksOf(job, open, found.metadata().handles()));
        }
      }
    }
    return events;
  }

  private static List<Event> acksOf(
      JobState job, CheckpointState open, List<SnapshotHandle> handles) {
    TaskAttempts runs = ReportRules.runs(job);
    Map<Attempt, List<Ack>> bySender = new TreeMap<>();
    for (int task = 0; task < handles.size(); task++) {
      bySender
          .computeIfAbsent(runs.began(open, task), sender -> new ArrayList<>())
          .add(new Ack(task, handles.get(task), SnapshotStats.NONE));
    }
    List<Event> events = new ArrayList<>();
    bySender.forEach(
        (sender, acks) ->
            events.add(new CheckpointEvent.AckRun(job.id(), sender, open.id(), acks)));
    return events;
  }

  private List<AdoptedCheckpoint> toAdopt(JobId job) throws IOException {
    List<AdoptedCheckpoint> adopted = new ArrayList<>();
    boolean hasNewest = false;
    long bytes = 0;
    for (Directory directory : newestFirst(job)) {
      FoundCheckpoint found =
          hasNewest && !directory.path().contains("/savepoints/") ? null : read(directory);
      if (found == null || (!found.completed() && (wasAborted(directory) || wasDeleted(found)))) {
        continue;
      }
      // Sinks may commit before the metadata is published, so a pending file counts too.
      boolean newest = !hasNewest && reader.mayBeCommitted(found);
      bytes += found.stamp().length();
      if (newest || (found.completed() && bytes <= MAX_METADATA_BYTES)) {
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
    return known != null && known.abort() != null && known.acks() == known.taskCount();
  }

  /**
   * Returns whether every segment that holds an index of this checkpoint is missing. A former
   * leader has then written the pending file after the checkpoint was deleted. If only some are
   * gone, the checkpoint is damaged, and to skip it would repeat output unnoticed.
   */
  private boolean wasDeleted(FoundCheckpoint found) throws IOException {
    List<SegmentPath> segments =
        found.metadata().handles().stream()
            .flatMap(handle -> handle.segment().stream())
            .distinct()
            .toList();
    for (SegmentPath segment : segments) {
      if (store.exists(found.root() + "/" + segment.value())) {
        return false;
      }
    }
    return !segments.isEmpty();
  }

  private AdoptedCheckpoint adopted(FoundCheckpoint found) throws IOException {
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
        stored.servesRestarts() && reader.mayBeCommitted(found));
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
    for (JobId each : reader.jobs()) {
      if (each.value() <= MAX_JOB && AdoptionRules.isUnallocated(now, each)) {
        jobs.add(each);
      }
    }
    return jobs;
  }

  private List<Directory> newestFirst(JobId job) throws IOException {
    return reader.list(StorePaths.job(job)).stream()
        .filter(each -> each.id() > 0)
        .map(each -> new Directory(job, new CheckpointId(each.id()), each.directory()))
        .toList();
  }

  /** Returns the metadata that a leader of this cluster has written there, or else null. */
  private @Nullable FoundCheckpoint read(Directory directory) throws IOException {
    FoundCheckpoint found = reader.read(directory.path());
    if (found == null) {
      return null;
    }
    StoredMetadata stored = found.metadata();
    String place =
        stored.savepoint().isEmpty()
            ? "checkpoints/" + stored.checkpoint().value()
            : SavepointName.directory(stored.savepoint(), stored.checkpoint());
    boolean own =
        stored.clusterId().equals(state.get().clusterId())
            && directory.path().equals(StorePaths.job(stored.job()) + "/" + place)
            && !reader.isImported(directory.path());
    return own ? found : null;
  }
}
