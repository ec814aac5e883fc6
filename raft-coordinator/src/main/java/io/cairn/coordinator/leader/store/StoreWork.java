package io.cairn.coordinator.leader.store;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.JobJournal;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.Futures;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ReplicatingStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does the leader's work on the blob store. It writes a checkpoint's metadata under a temporary
 * name (the pending metadata), renames that file when the checkpoint completes, and deletes files.
 * It uses dedicated threads, because the store may hang for minutes.
 *
 * <p>Any thread may call this class, and the futures complete on the pools' threads. The queues are
 * bounded, because the leader never starts a piece of work again while it is still running.
 */
public final class StoreWork implements AutoCloseable {
  private final BlobStore store;
  private final MetadataFiles files;
  private final BlobOwnership ownership;
  private final StoreThreads threads;
  private final LongSupplier nanoClock;

  public StoreWork(BlobStore store, StoreThreads threads, LongSupplier nanoClock) {
    this.store = store;
    this.threads = threads;
    this.nanoClock = nanoClock;
    this.files = new MetadataFiles(store);
    this.ownership = BlobOwnership.remembering(store, nanoClock);
  }

  /** Returns whether jobs may have journals, from this leader or from an earlier one. */
  public boolean mayHaveJournals(ClusterState state) {
    return state.hasLevel(SinceLevel.OPEN_FILES) && AppendingStore.mayAppend(store);
  }

  /** Returns a job's journal for one term. It has no file until the first append. */
  public JobJournal newJournal(JobId job, Term term) {
    return new JobJournal(store, job, term.value(), nanoClock);
  }

  /**
   * Calls {@link JobJournal#keepUp}. It also reads the store's owner, so that no checkpoint has to.
   */
  public CompletableFuture<Boolean> keepUp(
      ClusterState state, JobId job, JobJournal journal, boolean complete) {
    return Futures.call(
        threads.deleting(),
        () -> {
          ownership.checkEarly(state);
          journal.keepUp(state.existing(job), complete);
          return true;
        });
  }

  /** Calls {@link JobJournal#retire}. */
  public CompletableFuture<Boolean> retire(
      ClusterState state, JobId job, JobJournal journal, Set<Long> published) {
    return Futures.call(
        threads.deleting(),
        () -> {
          ownership.check(state);
          journal.retire(state.existing(job), published);
          return true;
        });
  }

  /** Closes a journal's file in the background. */
  public void close(JobJournal journal) {
    var unused =
        Futures.call(
            threads.deleting(),
            () -> {
              journal.close();
              return true;
            });
  }

  /**
   * Writes the pending metadata durably, and returns the event that says so. {@code leads} tells
   * whether this coordinator is still the leader of the term in which the write was planned.
   */
  public CompletableFuture<CheckpointEvent.MetadataDurable> writePending(
      ClusterState state,
      JobId job,
      CheckpointId checkpoint,
      BooleanSupplier leads,
      @Nullable JobJournal journal) {
    long begun = System.nanoTime();
    return Futures.call(
        threads.deciding(),
        () -> {
          Failpoint.BEFORE_PENDING.reached();
          ownership.check(state);
          byte[] bytes = MetadataCodec.encode(state, job, checkpoint);
          requireLeads(leads);
          JobState of = state.existing(job);
          boolean lacksReplicas;
          if (journal != null
              && FrequentCheckpoints.includes(state.members().format(), of, of.existing(checkpoint))
              && journal.append(of, checkpoint, bytes)) {
            lacksReplicas = journal.lacksReplicas();
          } else {
            String directory = directory(state, job, checkpoint);
            files.writePending(directory, bytes);
            lacksReplicas = ReplicatingStore.lacksReplicas(store, StorePaths.pending(directory));
          }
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

  /** Renames the pending metadata of a COMPLETED checkpoint. */
  public CompletableFuture<Boolean> publish(
      ClusterState state,
      JobId job,
      CheckpointId checkpoint,
      BooleanSupplier leads,
      @Nullable JobJournal journal) {
    if (journal != null) {
      journal.forget(checkpoint);
    }
    return Futures.call(
        threads.publishing(),
        () -> {
          Failpoint.AFTER_COMPLETED_BEFORE_RENAME.reached();
          ownership.check(state);
          requireLeads(leads);
          files.publish(
              directory(state, job, checkpoint),
              state.existing(job).existing(checkpoint).metadata(),
              () -> metadataOf(state, job, checkpoint));
          Failpoint.AFTER_RENAME.reached();
          return true;
        });
  }

  /** Builds the metadata again. That of an adopted checkpoint may be only in a journal. */
  private byte[] metadataOf(ClusterState state, JobId job, CheckpointId checkpoint) {
    byte[] built = MetadataCodec.encode(state, job, checkpoint);
    if (!mayHaveJournals(state)
        || MetadataCodec.stampOf(built)
            .equals(state.existing(job).existing(checkpoint).metadata())) {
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
   */
  public CompletableFuture<Boolean> delete(
      ClusterState state, Action.Delete what, @Nullable JobJournal journal) {
    return Futures.call(
        threads.deleting(),
        () -> {
          ownership.check(state);
          JobState job = state.existing(what.job());
          try {
            mark(job);
          } catch (IOException e) {
            // A full store may take the marks only after the deletion.
            deleteFiles(state, what, journal);
            mark(job);
            return true;
          }
          deleteFiles(state, what, journal);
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

  /** A job that has ended has no next attempt, and is to leave nothing behind. */
  private void mark(JobState job) throws IOException {
    if (!job.status().isEnded()) {
      for (GivenUp ids : GivenUp.of(job.checkpoints())) {
        files.mark(StorePaths.job(job.id()), ids);
      }
    }
  }

  private void deleteFiles(ClusterState state, Action.Delete what, @Nullable JobJournal journal)
      throws IOException {
    JobState job = state.existing(what.job());
    // A subsumed checkpoint does no harm while it is whole, so it can wait for the next record.
    if (journal != null
        && (!what.segments().isEmpty()
            || what.checkpoints().stream().anyMatch(id -> !job.existing(id).wasCompleted()))) {
      journal.recordEnded(job);
    }
    for (CheckpointId checkpoint : what.checkpoints()) {
      if (journal != null
          && journal.isOnlyHere(checkpoint)
          && job.existing(checkpoint).wasCompleted()) {
        journal.forget(checkpoint);
        continue;
      }
      files.deleteCheckpoint(directory(state, what.job(), checkpoint));
      Failpoint.DURING_DELETION.reached();
    }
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
