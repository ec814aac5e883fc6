package io.cairn.storage.blob;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a store that could not be opened yet. Every call tries to open the store again, and
 * throws an exception if opening still fails. A process can therefore start before the store's host
 * name resolves or its Kerberos login works. This class is thread-safe.
 */
final class LateBlobStore implements AppendingStore, ReplicatingStore, ObjectStore {

  /** Tries to open the real store. */
  interface Opening {
    BlobStore open() throws IOException;
  }

  private final Opening opening;
  private volatile @Nullable BlobStore opened;
  private boolean closed;

  LateBlobStore(Opening opening) {
    this.opening = opening;
  }

  private BlobStore opened() throws IOException {
    BlobStore store = opened;
    return store == null ? openNow() : store;
  }

  private synchronized BlobStore openNow() throws IOException {
    if (closed) {
      throw new IOException("the store is closed");
    }
    BlobStore store = opened;
    if (store == null) {
      store = opening.open();
      opened = store;
    }
    return store;
  }

  @Override
  public BlobOutput create(String path) throws IOException {
    return opened().create(path);
  }

  @Override
  public boolean isFlat() {
    BlobStore store = opened;
    return store != null && ObjectStore.isFlat(store);
  }

  @Override
  public BlobOutput createUnique(String path) throws IOException {
    return ObjectStore.createUnique(opened(), path);
  }

  @Override
  public void deleteAll(List<String> paths) throws IOException {
    ObjectStore.deleteAll(opened(), paths);
  }

  @Override
  public boolean lacksReplicas(String path) {
    BlobStore store = opened;
    return store != null && ReplicatingStore.lacksReplicas(store, path);
  }

  @Override
  public boolean mayAppend() {
    BlobStore store = opened;
    return store == null || AppendingStore.mayAppend(store);
  }

  @Override
  public boolean closeOpen(String path) throws IOException {
    return AppendingStore.closeOpen(opened(), path);
  }

  @Override
  public Optional<OpenFile> createOpen(String path) throws IOException {
    return AppendingStore.createOpen(opened(), path);
  }

  @Override
  public BlobInput open(String path) throws IOException {
    return opened().open(path);
  }

  @Override
  public BlobInput openForeign(String path) throws IOException {
    return opened().openForeign(path);
  }

  @Override
  public BlobInput openSealed(String path) throws IOException {
    return opened().openSealed(path);
  }

  @Override
  public boolean exists(String path) throws IOException {
    return opened().exists(path);
  }

  @Override
  public void publish(String from, String to) throws IOException {
    opened().publish(from, to);
  }

  @Override
  public boolean delete(String path) throws IOException {
    return opened().delete(path);
  }

  @Override
  public boolean deletesTreesAtOnce() {
    BlobStore store = opened;
    return store != null && store.deletesTreesAtOnce();
  }

  @Override
  public boolean deleteTree(String path) throws IOException {
    return opened().deleteTree(path);
  }

  @Override
  public List<BlobInfo> list(String directory) throws IOException {
    return opened().list(directory);
  }

  @Override
  public List<ForeignFile> listForeign(String directory) throws IOException {
    return opened().listForeign(directory);
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    BlobStore store = opened;
    if (store != null) {
      store.close();
    }
  }
}
