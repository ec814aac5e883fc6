package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.leader.store.StoreFit.Kind;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the configured blob store is the cluster's, and claims it for a new cluster. To
 * claim the store is to write the cluster's id into the store's owner file.
 *
 * <p>The owner file alone does not prove that the store is the right one, because an old copy has
 * it too. So each coordinator remembers the root in which it has seen the cluster's checkpoints. If
 * its configuration names another root, that root must have the newest checkpoint of every job. A
 * store that was moved as a whole passes this test.
 *
 * <p>Only one thread may call {@link #look}, which blocks on the store. Any thread may read the
 * results.
 */
public final class StoreClaim {
  /** The file in a coordinator's data directory that holds the remembered root. */
  public static final String FILE = "blob-store";

  /**
   * How long after the owner file appears every agent must have seen it. An agent looks for the
   * file every two seconds, and reports the result of its last look when it registers.
   */
  private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final String RUNBOOK = "docs/troubleshooting.md#the-blob-store-is-wrong";

  private static final String RECOVERY = "docs/runbooks.md#everything-is-lost-but-the-blob-store";
  private static final Logger LOG = LoggerFactory.getLogger(StoreClaim.class);

  private final ReplicatedState replica;
  private final BlobStore store;
  private final String root;
  private final Path file;
  private final LongSupplier nanoClock;
  private volatile String remembered;
  private boolean caughtUp;

  /** The term in which this coordinator led at the last look, if there were no checkpoints yet. */
  private Optional<Term> ledWithoutCheckpoints = Optional.empty();

  private volatile StoreFit fit;
  private volatile @Nullable Long ownedSinceNanos;
  private volatile @Nullable Long unclaimedAtNanos;

  /**
   * Creates a claim that has not looked at the store yet.
   *
   * @param root the store's root, as it is configured
   * @throws IOException if the remembered root cannot be read from the data directory
   */
  public StoreClaim(
      ReplicatedState replica, BlobStore store, URI root, Path dataDir, LongSupplier nanoClock)
      throws IOException {
    this.replica = replica;
    this.store = store;
    this.root = root.toString().replaceFirst("(//[^/@:]*):[^/@]*@", "$1@");
    this.file = dataDir.resolve(FILE);
    this.nanoClock = nanoClock;
    this.remembered = read(file);
    this.fit = found(isChanged() ? Kind.CHANGED : Kind.OPEN, "");
  }

  private static String read(Path file) throws IOException {
    try {
      return Files.readString(file).strip();
    } catch (NoSuchFileException none) {
      return "";
    }
  }

  /** Returns whether the cluster has a completed checkpoint or savepoint. */
  public static boolean hasCheckpoints(ClusterState state) {
    return StoredCheckpoints.exist(state);
  }

  /** Returns the result of the last look that reached the store. */
  public StoreFit fit() {
    return fit;
  }

  /** Returns whether a look that found this owner would change nothing. */
  public boolean isConfirmedBy(String owner) {
    return fit.kind() == Kind.RIGHT
        && remembered.equals(root)
        && owner.equals(replica.state().clusterId());
  }

  /** Returns whether an agent that finds no owner file must be using another store. */
  public boolean isSettled() {
    long now = nanoClock.getAsLong();
    Long owned = ownedSinceNanos;
    Long unclaimed = unclaimedAtNanos;
    if (unclaimed != null && now - unclaimed <= SETTLED_NANOS) {
      return false;
    }
    return (owned != null && now - owned > SETTLED_NANOS) || hasCheckpoints(replica.state());
  }

  /**
   * Looks at the store, and claims it if this coordinator leads and may. An outage changes no
   * verdict. It is not logged here, because the leader's other work and the alarms report it.
   */
  public void look() {
    if (replica.state().clusterId().isEmpty()) {
      return;
    }
    try {
      Optional<Term> term = replica.leadership().readyTerm();
      boolean hadCheckpoints = hasCheckpoints(replica.state());
      fit = judge();
      ledWithoutCheckpoints = fit.kind() == Kind.RIGHT && !hadCheckpoints ? term : Optional.empty();
    } catch (CompletionException noLeader) {
      // The state may be out of date, so the store is judged when there is a leader again.
    } catch (IOException | RuntimeException e) { // store clients throw unchecked exceptions too
      if (fit.kind() == Kind.CHANGED) {
        fit = found(Kind.CHANGED, "it cannot be read");
      }
    }
  }

  private StoreFit judge() throws IOException {
    ClusterState state = replica.state();
    boolean isOwned = owner(state).equals(state.clusterId());
    if (isOwned && hasCheckpoints(state) && !remembered.equals(root) && hasWrittenThem()) {
      remember();
    }
    if (isOwned && (remembered.equals(root) || (caughtUp && !hasCheckpoints(state)))) {
      return owned();
    }
    // The state is read before the store, so the store must have all that the state knows.
    state = replica.readLinearizable().join();
    caughtUp = true;
    String owner = StoreOwner.read(store);
    boolean hasCheckpoints = hasCheckpoints(state);
    if (!owner.isEmpty() && !owner.equals(state.clusterId())) {
      return found(hasCheckpoints ? Kind.WRONG : Kind.OPEN, "it belongs to the cluster " + owner);
    }
    if ((owner.isEmpty() || !remembered.equals(root))
        && StoredCheckpoints.areAllMissing(store, state)) {
      return found(Kind.WRONG, "it lacks the cluster's checkpoints");
    }
    JobState missing = isChanged() ? StoredCheckpoints.oneMissing(store, state) : null;
    if (missing != null) {
      return found(Kind.WRONG, "it lacks the newest checkpoint of " + missing.spec().name());
    }
    if (owner.isEmpty()) {
      unclaimedAtNanos = nanoClock.getAsLong();
      if (!replica.leadership().isReady()) {
        return found(Kind.OPEN, "");
      }
      new BlobOwnership(store).check(state);
    }
    if (hasCheckpoints) {
      remember();
    }
    return owned();
  }

  /**
   * Returns whether this coordinator has led since before the cluster's first checkpoint, and so
   * has written all of them to this root. If they are missing, somebody has deleted them, and only
   * a leader that goes on acting can have them uploaded again.
   */
  private boolean hasWrittenThem() {
    return ledWithoutCheckpoints.isPresent()
        && ledWithoutCheckpoints.equals(replica.leadership().readyTerm());
  }

  /**
   * Reads the owner file. It is the oldest file of the store, so a lifecycle rule archives it
   * first, and no checkpoint completes then. An archived file has not changed for a long time. So
   * if the leader has read the cluster's id from it before, the leader writes the file again.
   */
  private String owner(ClusterState state) throws IOException {
    try {
      return StoreOwner.read(store);
    } catch (IOException e) {
      if (StoreTrouble.behind(e).orElse(null) != StoreTrouble.ARCHIVED
          || fit.kind() != Kind.RIGHT
          || !replica.leadership().isReady()) {
        throw e;
      }
      LOG.warn("{}; the file is written again", e.getMessage());
      new BlobOwnership(store).claimAgain(state.clusterId());
      return StoreOwner.read(store);
    }
  }

  private StoreFit owned() {
    if (ownedSinceNanos == null) {
      ownedSinceNanos = nanoClock.getAsLong();
    }
    return StoreFit.RIGHT;
  }

  private boolean isChanged() {
    return !remembered.isEmpty() && !remembered.equals(root);
  }

  /** Stores the root. If the file is lost, the next start only verifies the store again. */
  private void remember() {
    remembered = root;
    try {
      Path aside = Files.writeString(file.resolveSibling(FILE + ".tmp"), root + "\n");
      Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException full) {
      // The probe of the disk raises the alarm.
    }
  }

  private StoreFit found(Kind kind, String why) {
    if (why.isEmpty()) {
      return new StoreFit(kind, root, isChanged(), "", "");
    }
    String remedy;
    if (kind == Kind.OPEN) {
      // That is also what a cluster meets whose coordinators have all lost their disks.
      return new StoreFit(
          kind,
          root,
          isChanged(),
          why,
          "give this cluster a root of its own; if that cluster has lost its coordinators' disks,"
              + " see "
              + RECOVERY);
    } else if (isChanged()) {
      remedy = "set blobStore back to " + remembered + ", or copy all of that store";
    } else {
      remedy = "correct blobStore, or bring the store's files back";
    }
    return new StoreFit(kind, root, isChanged(), why, remedy + "; " + RUNBOOK);
  }
}
