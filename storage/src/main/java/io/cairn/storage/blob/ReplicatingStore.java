package io.cairn.storage.blob;

/** A blob store that may keep several replicas of each file. This is not part of the job API. */
public interface ReplicatingStore extends BlobStore {

  /**
   * Returns whether this instance has written the file with fewer replicas than the store should
   * keep, and has not seen the store make up for that since. This method does not block.
   */
  boolean lacksReplicas(String path);

  /** Calls {@link #lacksReplicas(String)} if the store has that method. */
  static boolean lacksReplicas(BlobStore store, String path) {
    return store instanceof ReplicatingStore replicating && replicating.lacksReplicas(path);
  }
}
