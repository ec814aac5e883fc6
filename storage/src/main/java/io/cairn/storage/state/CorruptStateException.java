package io.cairn.storage.state;

import java.io.IOException;

/**
 * Thrown when the keyed state on the local disk is damaged. The task must be restored from a
 * checkpoint.
 */
public final class CorruptStateException extends IOException {

  private static final long serialVersionUID = 1L;

  CorruptStateException(String message, Throwable cause) {
    super(message, cause);
  }
}
