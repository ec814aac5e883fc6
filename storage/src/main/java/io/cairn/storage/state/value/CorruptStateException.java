package io.cairn.storage.state.value;

import java.io.IOException;

/**
 * Thrown when the keyed state on the local disk is damaged. The task must be restored from a
 * checkpoint.
 */
public final class CorruptStateException extends IOException {

  private static final long serialVersionUID = 1L;

  public CorruptStateException(String message, Throwable cause) {
    super(message, cause);
  }
}
