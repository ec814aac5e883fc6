package io.cairn.coordinator.leader.store;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.rules.oldlog.OldLogRules;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Futures;
import io.cairn.process.threads.Repeated;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and deletes orphans, which are files in the blob store that no checkpoint will ever need.
 * The sweep runs on the leader at a fixed interval, and whenever a user asks. It first lists the
 * store, then reads the replicated state linearizably, and then executes the {@link
 * OrphanPlanner}'s plan and that of {@link UnusedLibraries}. On the leader, the sweep has a second
 * purpose: it uses the same listing to find {@linkplain MissingFiles files that are needed but
 * missing}.
 *
 * <p>Any thread may call this class. All work is done on one dedicated thread, because the store
 * may hang.
 */
public final class OrphanSweep implements AutoCloseable {
  /**
   * The maximum number of deletions in one run, so that a run ends in bounded time. The next run
   * deletes the remaining orphans.
   */
  public static final int MAX_DELETIONS = 1_000;

  /**
   * The maximum number of user requests that may wait. Each request needs its own listing of the
   * store.
   */
  private static final int MAX_WAITING = 8;

  private static final long READ_SECONDS = 10;

  /** The first version of the log's format in which missing files can be recorded. */
  private static final int MISSING_LEVEL =
      RequiredLevel.ofKind(CheckpointEvent.FilesMissing.class).level();

  private static final Logger LOG = LoggerFactory.getLogger(OrphanSweep.class);

  private final ReplicatedState replicated;
  private final BlobStore store;
  private final MetadataFiles files;
  private final BlobOwnership ownership;
  private final MissingFiles missing;
  private final MetadataRepair metadata;
  private final FileLosses losses = new FileLosses();
  private final ScheduledThreadPoolExecutor thread;

  /** Creates the sweep. Until {@link #startEvery} is called, it runs only on request. */
  public OrphanSweep(ReplicatedState replicated, BlobStore store) {
    this.replicated = replicated;
    this.store = store;
    this.files = new MetadataFiles(store);
    this.ownership = new BlobOwnership(store);
    this.missing = new MissingFiles(store, new Random());
    this.metadata = new MetadataRepair(store, replicated::state);
    this.thread = new ScheduledThreadPoolExecutor(1, Daemons.named("orphan-sweep"));
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    thread.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
  }

  /**
   * The result of a run.
   *
   * @param deleted the deleted orphans, in the order of deletion
   * @param left the number of orphans that remain for a later run
   * @param kept see {@link OrphanPlan#keep}
   */
  public record Swept(List<OrphanPlan.Orphan> deleted, int left, List<OrphanPlan.Kept> kept) {
    /** Copies the lists. */
    public Swept {
      deleted = List.copyOf(deleted);
      kept = List.copyOf(kept);
    }
  }

  /** Starts periodic runs, with this pause between them. It may be called only once. */
  public void startEvery(long millis) {
    var unused =
        thread.scheduleWithFixedDelay(
            new Repeated("look for orphans", this::runAsLeader),
            millis,
            millis,
            TimeUnit.MILLISECONDS);
  }

  /** Returns the files that the last runs have found to be of no use. Only the leader knows any. */
  public List<ReplicaInfo.UnreadableFile> unreadableFiles() {
    return replicated.leadership().isReady() ? losses.of(replicated.state()) : List.of();
  }

  /** Returns the current plan, without deleting anything. */
  public CompletableFuture<OrphanPlan> plan() {
    return submit(this::makePlan);
  }

  /**
   * Makes a plan and deletes up to {@link #MAX_DELETIONS} orphans. On the leader, it also looks for
   * missing files.
   *
   * @return a future that fails with an {@link IOException} if the store cannot be listed, belongs
   *     to another cluster, or refuses a deletion. Some orphans may have been deleted by then
   */
  public CompletableFuture<Swept> run() {
    return submit(this::sweep);
  }

  /**
   * Stops the thread. A call that hangs in the store is interrupted, and this method does not wait
   * for it to return.
   */
  @Override
  public void close() {
    thread.shutdownNow();
  }

  private void runAsLeader() {
    if (replicated.leadership().readyTerm().isEmpty()) {
      return;
    }
    try {
      Swept swept = sweep();
      if (!swept.deleted().isEmpty()) {
        LOG.info("deleted {} orphans, {} left", swept.deleted().size(), swept.left());
      }
    } catch (IOException | RuntimeException e) { // the next run tries again
      LOG.warn("the search for orphans failed: {}", e.toString());
    }
  }

  private Swept sweep() throws IOException {
    ClusterState before = readState();
    StoreListing listing;
    try {
      listing = StoreListing.read(store);
    } catch (IOException e) {
      if (StoreTrouble.isDenial(e)) {
        // One forbidden directory must not keep the needed files from being read.
        reportMissing(before, StoreListing.expectedBy(before), readState());
      }
      throw e;
    }
    ClusterState after = readState();
    requireCurrentLog(listing, after);
    reportMissing(before, listing, after);
    return follow(planOf(listing, after));
  }

  /** An old log would take needed files for orphans, and files that were retired for lost ones. */
  private void requireCurrentLog(StoreListing listing, ClusterState after) throws IOException {
    if (after.oldLog() != null) {
      throw new IOException("the log is an old copy; " + OldLogRules.REMEDY);
    }
    OrphanPlan plan = OrphanPlanner.plan(listing, after);
    if (!plan.delete().isEmpty() || !plan.keep().isEmpty()) {
      Optional<String> evidence = new NewerCheckpoints(store, replicated::state).evidence();
      if (evidence.isPresent()) {
        replicated.trust().doubt();
        throw new IOException(evidence.get());
      }
    }
  }

  private void reportMissing(ClusterState before, StoreListing listing, ClusterState after)
      throws IOException {
    Optional<Term> term = replicated.leadership().readyTerm();
    if (term.isEmpty() || after.members().format() < MISSING_LEVEL) {
      return;
    }
    FileLosses.Round round = new FileLosses.Round();
    List<Event> events = missing.find(before, listing, after, round);
    metadata.run(before, listing, round);
    losses.endRound(round);
    for (Event found : events) {
      // If the proposal is lost, the next round finds the same files again.
      var unused = replicated.propose(term.get(), List.of(found));
    }
  }

  private OrphanPlan makePlan() throws IOException {
    // The store must be listed first, so that the state knows the job and checkpoint of every
    // listed file.
    StoreListing listing = StoreListing.read(store);
    return planOf(listing, readState());
  }

  private OrphanPlan planOf(StoreListing listing, ClusterState after) throws IOException {
    OrphanPlan plan =
        OrphanPlanner.plan(listing, after)
            .plus(OutdatedMarks.plan(store, after))
            .plus(OutdatedJournals.plan(store, after));
    return after.members().format() < SinceLevel.LIBRARIES
        ? plan
        : plan.plus(UnusedLibraries.plan(store, after));
  }

  private ClusterState readState() throws IOException {
    try {
      return replicated.readLinearizable().get(READ_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the state cannot be read now: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private Swept follow(OrphanPlan plan) throws IOException {
    List<OrphanPlan.Orphan> deleted = new ArrayList<>();
    for (OrphanPlan.Orphan orphan : plan.delete()) {
      if (deleted.size() == MAX_DELETIONS) {
        break;
      }
      if (deleted.isEmpty()) {
        ownership.check(readState());
      }
      if (orphan.why() == OrphanPlan.Why.DEAD_METADATA && orphan.path().contains("/checkpoints/")) {
        files.deleteCheckpoint(orphan.path());
      } else {
        files.deleteAll(List.of(orphan.path()));
      }
      deleted.add(orphan);
      Failpoint.DURING_DELETION.reached();
    }
    return new Swept(deleted, plan.delete().size() - deleted.size(), plan.keep());
  }

  private <T> CompletableFuture<T> submit(Callable<T> work) {
    return thread.getQueue().size() > MAX_WAITING
        ? CompletableFuture.failedFuture(
            new IOException(
                "too many requests are waiting to list the blob store; try again later"))
        : Futures.call(thread, work);
  }
}
