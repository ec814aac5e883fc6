package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.store.WholeFiles;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the file that says which cluster owns a blob store's root.
 *
 * <p>Two clusters with the same root would delete each other's checkpoints. So the owner is checked
 * before metadata is written and before files are deleted. An administrator who gives a root to
 * another cluster must stop the old cluster first.
 *
 * <p>This class is thread-safe, and its methods block on the store.
 */
public final class BlobOwnership {
  /** See {@link StoreOwner}. */
  public static final String PATH = StoreOwner.PATH;

  /**
   * How long the owner is cached. Caching adds little risk, for two reasons. First, even without a
   * cache, a slow file system can put more time than this between the check and the write. Second,
   * the owner changes only if a person changes it.
   */
  public static final Duration REMEMBERED = Duration.ofSeconds(5);

  private final BlobStore store;
  private final LongSupplier nanoClock;
  private final Duration remembered;
  private volatile @Nullable Found found;

  /** The owner in the file, and the time when the file was read. */
  private record Found(String owner, long nanos) {}

  /**
   * Creates an instance that reads the file at every check. It suits callers that rarely check, and
   * callers that delete files which are not listed in the Raft log.
   */
  public BlobOwnership(BlobStore store) {
    this(store, System::nanoTime, Duration.ZERO);
  }

  private BlobOwnership(BlobStore store, LongSupplier nanoClock, Duration remembered) {
    this.store = store;
    this.nanoClock = nanoClock;
    this.remembered = remembered;
  }

  /**
   * Creates an instance that caches the owner for {@link #REMEMBERED}. It suits callers that check
   * at every checkpoint.
   */
  public static BlobOwnership remembering(BlobStore store, LongSupplier nanoClock) {
    return new BlobOwnership(store, nanoClock, REMEMBERED);
  }

  /**
   * Checks that the root belongs to this cluster. If the root has no owner, the cluster claims it,
   * unless the cluster has checkpoints that are not there. The root is then a wrong one.
   *
   * @throws ForeignStoreException if the root is not this cluster's
   * @throws IOException if the owner cannot be determined now
   */
  public void check(ClusterState state) throws IOException {
    check(state.clusterId(), state);
  }

  /**
   * Works like {@link #check(ClusterState)}, for a cluster that has no checkpoints.
   *
   * @throws ForeignStoreException if it belongs to another cluster
   * @throws IOException if the owner cannot be determined now
   */
  public void check(String clusterId) throws IOException {
    check(clusterId, ClusterState.empty());
  }

  private void check(String clusterId, ClusterState state) throws IOException {
    long now = nanoClock.getAsLong();
    Found last = found;
    if (last != null
        && last.owner().equals(clusterId)
        && now - last.nanos() < remembered.toNanos()) {
      return;
    }
    String owner = StoreOwner.read(store);
    if (owner.isEmpty()) {
      if (StoredCheckpoints.areAllMissing(store, state)) {
        throw ForeignStoreException.withoutCheckpoints();
      }
      claim(writtenAside(clusterId));
      owner = StoreOwner.read(store);
      if (owner.isEmpty()) {
        throw new IOException("the blob store's " + PATH + " disappeared after it was written");
      }
    }
    if (!owner.equals(clusterId)) {
      throw new ForeignStoreException(owner, clusterId);
    }
    found = new Found(owner, now);
  }

  /**
   * Replaces an owner file that is known to hold this cluster's id, but cannot be read any more.
   */
  void claimAgain(String clusterId) throws IOException {
    // The old file is deleted only if a new one can be written.
    String aside = PATH + "-again";
    store.delete(aside); // The name is fixed, so that repeated failures leave only one file behind.
    WholeFiles.write(store, aside, clusterId.getBytes(StandardCharsets.US_ASCII));
    store.delete(PATH);
    claim(aside);
  }

  /** Writes the owner to a temporary file, so that no reader ever sees a partly written one. */
  private String writtenAside(String clusterId) throws IOException {
    String aside = PATH + "-" + UUID.randomUUID();
    WholeFiles.write(store, aside, clusterId.getBytes(StandardCharsets.US_ASCII));
    return aside;
  }

  /** Renames the temporary file, unless an owner file already exists. */
  private void claim(String aside) throws IOException {
    try {
      store.publish(aside, PATH);
    } catch (FileAlreadyExistsException e) {
      // another coordinator claimed the root first; the caller reads who owns it
      store.delete(aside);
    }
  }
}
