package io.cairn.coordinator.leader.store;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.threads.Futures;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ReplicatingStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Does the leader's work on the blob store. It writes a checkpoint's metadata under a temporary
 * name (the pending metadata), renames that file when the checkpoint completes, and deletes files.
 * It uses dedicated threads, because the store may hang for minutes.
 *
 * <p>Any thread may call this class, and the futures complete on the pools' threads. The queues are
 * bounded, because the leader never starts a piece of work again while it is still running.
 */
public final class StoreWork implements AutoCloseable {
  /** A metadata file costs as much as three segments on S3: two writes, and their deletions. */
  private static final int MAX_FURTHER_WRITERS = 3;

  private final BlobStore store;
  private final MetadataFiles files;
  private final BlobOwnership ownership;
  private final StoreThreads threads;

  public StoreWork(BlobStore store, StoreThreads threads, LongSupplier nanoClock) {
    this.store = store;
    this.threads = threads;

    this.files = new MetadataFiles(store);
    this.ownership = BlobOwnership.remembering(store, nanoClock);
  }

  /**
   * Returns whether a job's frequent checkpoints should store their acks. An agent whose snapshots
   * are all inline then writes a segment too. That is nearly free as an append. Otherwise each such
   * agent creates a file, which pays only while they are few.
   */
  public boolean paysToStoreAcks(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    AttemptState attempt = job.attempt();
    if (newest == null || attempt == null || attempt.placement().size() != newest.taskCount()) {
      return false;
    }
    Set<Placement> writingNothing = new HashSet<>(attempt.placement());
    for (TaskProgress row : newest.tasks().values()) {
      if (row.handle() != null && row.handle().stateBytes() > SnapshotHandle.MAX_INLINE_BYTES) {
        writingNothing.remove(attempt.placement().get(row.task()));
      }
    }
    return writingNothing.size() <= MAX_FURTHER_WRITERS || AppendingStore.mayAppend(store);
  }

  /**
   * Writes the pending metadata durably, and returns the event that says so. {@code leads} tells
   * whether this coordinator is still the leader of the term in which the write was planned.
   */
  public CompletableFuture<CheckpointEvent.MetadataDurable> writePending(
      ClusterState state, JobId job, CheckpointId checkpoint, BooleanSupplier leads) {
    long begun = System.nanoTime();
    return Futures.call(
        threads.deciding(),
        () -> {
          Failpoint.BEFORE_PENDING.reached();
          ownership.check(state);
          byte[] bytes = MetadataCodec.encode(state, job, checkpoint);
          requireLeads(leads);
          String directory = directory(state, job, checkpoint);
          files.writePending(directory, bytes);
          boolean lacksReplicas =
              ReplicatingStore.lacksReplicas(store, StorePaths.pending(directory));
          Failpoint.BETWEEN_PENDING_AND_COMMIT.reached();
          MetadataStamp stamp = MetadataCodec.stampOf(bytes);
          return new CheckpointEvent.MetadataDurable(
              job,
              checkpoint,
              stamp.length(),
              stamp.crc32c(),
              lacksReplicas && state.hasLevel(SinceLevel.COUNTED_REPLICAS),
              TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
        });
  }

  /** Tests whether the store takes a write. */
  public CompletableFuture<Boolean> testWrite() {
    return Futures.call(
        threads.deleting(),
        () -> {
          TrialWrite.to(store);
          return true;
        });
  }

  /** A question about the checkpoints that the log lacks. */
  public interface Search<T> {
    T in(NewerCheckpoints newer) throws IOException;
  }

  /** Compares the store with the current state. */
  public <T> CompletableFuture<T> search(Supplier<ClusterState> state, Search<T> search) {
    return Futures.call(threads.deciding(), () -> search.in(new NewerCheckpoints(store, state)));
  }

  /** Gives a COMPLETED checkpoint its published metadata file. */
  public CompletableFuture<Boolean> publish(
      ClusterState state, JobId job, CheckpointId checkpoint, BooleanSupplier leads) {
    return Futures.call(
        threads.publishing(),
        () -> {
          Failpoint.AFTER_COMPLETED_BEFORE_RENAME.reached();
          ownership.check(state);
          requireLeads(leads);
          files.publish(
              directory(state, job, checkpoint),
              MetadataCodec.stampOf(state, job, checkpoint),
              () -> metadataOf(state, job, checkpoint));
          Failpoint.AFTER_RENAME.reached();
          return true;
        });
  }

  /** Builds the metadata again. That of an adopted checkpoint may be only in the store. */
  private byte[] metadataOf(ClusterState state, JobId job, CheckpointId checkpoint) {
    byte[] built = MetadataCodec.encode(state, job, checkpoint);
    CheckpointState completed = state.existing(job).existing(checkpoint);
    if (completed.completedInSegments()
        || MetadataCodec.stampOf(built).equals(completed.metadata())) {
      return built;
    }
    try {
      byte[] stored = new StoreReader(store).bytes(directory(state, job, checkpoint));
      return stored == null ? built : stored;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Deletes files that no checkpoint needs any more. The metadata files are deleted before the
   * files with snapshot data. What the job has given up is marked before that.
   *
   * @param lastWithFile no later checkpoint that has completed from its segments has a metadata
   *     file
   */
  public CompletableFuture<Boolean> delete(
      ClusterState state, Action.Delete what, CheckpointId lastWithFile) {
    return Futures.call(
        threads.deleting(),
        () -> {
          ownership.check(state);
          JobState job = state.existing(what.job());
          try {
            mark(job);
          } catch (IOException e) {
            // A full store may take the marks only after the deletion.
            deleteFiles(state, what, lastWithFile);
            mark(job);
            return true;
          }
          deleteFiles(state, what, lastWithFile);
          return true;
        });
  }

  /** Marks what a job's next attempt will roll back. */
  public CompletableFuture<Boolean> mark(ClusterState state, Action.Mark what) {
    return Futures.call(
        threads.deciding(),
        () -> {
          ownership.check(state);
          files.mark(StorePaths.job(what.job()), what.ids());
          return true;
        });
  }

  /**
   * A job that has ended and keeps no segment has no acks to hide, and is to leave nothing behind.
   */
  private void mark(JobState job) throws IOException {
    if (!job.status().isEnded() || !job.files().holders().isEmpty()) {
      for (GivenUp ids : GivenUp.of(job.checkpoints())) {
        files.mark(StorePaths.job(job.id()), ids);
      }
    }
  }

  private void deleteFiles(ClusterState state, Action.Delete what, CheckpointId lastWithFile)
      throws IOException {
    JobState job = state.existing(what.job());
    List<String> directories = new ArrayList<>();
    for (CheckpointId id : what.checkpoints()) {
      CheckpointState ended = job.existing(id);
      if (ended.kind().isSavepoint()) {
        files.deleteCheckpoint(directory(state, what.job(), id));
      } else if (!ended.completedInSegments() || id.compareTo(lastWithFile) <= 0) {
        directories.add(directory(state, what.job(), id));
      }
    }
    files.deleteCheckpoints(directories);
    Failpoint.DURING_DELETION.reachedIf(() -> !what.checkpoints().isEmpty());
    List<String> paths = new ArrayList<>();
    for (SegmentPath segment : what.segments()) {
      paths.add(StorePaths.segment(what.job(), segment));
    }
    files.deleteAll(paths);
  }

  /**
   * Stops the pools. Calls that hang in the store are interrupted, and this method does not wait
   * for them to return.
   */
  @Override
  public void close() {
    threads.close();
  }

  private static String directory(ClusterState state, JobId job, CheckpointId checkpoint) {
    return StorePaths.checkpoint(job, state.existing(job).existing(checkpoint));
  }

  private static void requireLeads(BooleanSupplier leads) throws IOException {
    if (!leads.getAsBoolean()) {
      throw new IOException("leadership was lost before the store was touched");
    }
  }
}
