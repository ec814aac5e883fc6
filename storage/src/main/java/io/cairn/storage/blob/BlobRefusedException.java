package io.cairn.storage.blob;

import java.io.IOException;

/**
 * Thrown when the file system rejects an operation because a permission is missing, a quota is used
 * up or the disks are full. Retrying helps only after an administrator has removed the cause.
 */
public final class BlobRefusedException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the file and the cause. */
  public BlobRefusedException(String path, IOException cause) {
    super(path + " is refused: " + cause.getMessage(), cause);
  }

  /** Creates a copy whose message begins with the reason for the refusal. */
  BlobRefusedException(BlobRefusedException refusal, String reason) {
    super(reason + ": " + refusal.getMessage(), refusal.getCause());
  }
}
