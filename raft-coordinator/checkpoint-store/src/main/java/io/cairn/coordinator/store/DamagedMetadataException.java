package io.cairn.coordinator.store;

import java.io.IOException;

/** The metadata of a completed checkpoint exists, but cannot be decoded. */
public final class DamagedMetadataException extends IOException {
  private static final long serialVersionUID = 1;

  private final String problem;

  DamagedMetadataException(String directory, Exception cause) {
    super(directory + ": " + cause.getMessage(), cause);
    this.problem = String.valueOf(cause.getMessage());
  }

  /** Returns what is wrong, without the checkpoint's directory. */
  public String problem() {
    return problem;
  }
}
