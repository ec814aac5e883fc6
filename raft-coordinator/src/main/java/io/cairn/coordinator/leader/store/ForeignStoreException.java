package io.cairn.coordinator.leader.store;

import java.io.IOException;

/**
 * Thrown if the blob store's root belongs to another cluster, or is not the one that has this
 * cluster's checkpoints. No metadata may be written and no file may be deleted there.
 */
public final class ForeignStoreException extends IOException {
  private static final long serialVersionUID = 1L;

  private ForeignStoreException(String message) {
    super(message);
  }

  /** Returns the exception for a root that has no owner and lacks the cluster's checkpoints. */
  static ForeignStoreException withoutCheckpoints() {
    return new ForeignStoreException(
        "the blob store has neither the file "
            + BlobOwnership.PATH
            + " nor the checkpoints of this cluster, so nothing is written there;"
            + " correct blobStore");
  }

  /** Creates an exception whose message names both clusters and the remedy. */
  public ForeignStoreException(String owner, String clusterId) {
    super(
        "the blob store's root belongs to cluster '"
            + owner
            + "' (file "
            + BlobOwnership.PATH
            + "), but this is cluster '"
            + clusterId
            + "': no checkpoint is completed and no file is deleted there;"
            + " give this cluster a root of its own");
  }
}
