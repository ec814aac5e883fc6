package io.cairn.storage.snapshot;

import java.io.IOException;

/**
 * Thrown during an upload when a local file of a snapshot cannot be read. Retrying would not help,
 * so the upload of that snapshot fails. Other snapshots that were being uploaded together with it
 * are uploaded without it.
 */
final class LocalReadException extends IOException {

  private static final long serialVersionUID = 1L;

  private final IOException failure;

  LocalReadException(IOException failure) {
    super(failure);
    this.failure = failure;
  }

  /** Returns the exception with which the snapshot's upload fails. */
  IOException failure() {
    return failure;
  }
}
