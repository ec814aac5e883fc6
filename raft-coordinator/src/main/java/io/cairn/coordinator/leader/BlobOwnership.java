package io.cairn.coordinator.leader;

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
 * The file that says which cluster a blob store's root belongs to.
 *
 * <p>Two clusters that were configured with the same root would delete each other's checkpoints;
 * hence it is looked at before each finalising and each deletion. Thread-safe; blocks on the store.
 * Whoever gives a root to another cluster must stop the old one first.
 */
public final class BlobOwnership {
  /** See {@link StoreOwner}. */
  public static final String PATH = StoreOwner.PATH;

  /**
   * For so long the answer is remembered. A file system may take longer than that between a look
   * and what follows from it; and nobody but a person can give a root that has an owner another.
   */
  static final Duration REMEMBERED = Duration.ofSeconds(5);

  private final BlobStore store;
  private final LongSupplier nanoClock;
  private final Duration remembered;
  private volatile @Nullable Found found;

  /** What the file said, and when it was read. */
  private record Found(String owner, long nanos) {}

  /** Reads the file at each check: for who comes seldom, or deletes what the log does not name. */
  public BlobOwnership(BlobStore store) {
    this(store, System::nanoTime, Duration.ZERO);
  }

  private BlobOwnership(BlobStore store, LongSupplier nanoClock, Duration remembered) {
    this.store = store;
    this.nanoClock = nanoClock;
    this.remembered = remembered;
  }

  /** Reads it once in {@link #REMEMBERED}: for who checks with each checkpoint. */
  static BlobOwnership remembering(BlobStore store, LongSupplier nanoClock) {
    return new BlobOwnership(store, nanoClock, REMEMBERED);
  }

  /**
   * Claims the root when nobody has, and checks that it is this cluster's.
   *
   * @throws ForeignStoreException when it is another's
   * @throws IOException when that cannot be told now
   */
  public void check(String clusterId) throws IOException {
    long now = nanoClock.getAsLong();
    Found last = found;
    if (last != null
        && last.owner().equals(clusterId)
        && now - last.nanos() < remembered.toNanos()) {
      return;
    }
    String owner = StoreOwner.read(store);
    if (owner.isEmpty()) {
      claim(clusterId);
      owner = StoreOwner.read(store);
      if (owner.isEmpty()) {
        throw new IOException("the blob store's " + PATH + " was written, and is gone again");
      }
    }
    if (!owner.equals(clusterId)) {
      throw new ForeignStoreException(owner, clusterId);
    }
    found = new Found(owner, now);
  }

  /** Written aside and published without replacing, so that it is never seen in part. */
  private void claim(String clusterId) throws IOException {
    String aside = PATH + "-" + UUID.randomUUID();
    WholeFiles.write(store, aside, clusterId.getBytes(StandardCharsets.US_ASCII));
    try {
      store.publish(aside, PATH);
    } catch (FileAlreadyExistsException e) {
      store.delete(aside); // another was faster; the caller reads who
    }
  }
}
