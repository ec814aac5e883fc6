package io.cairn.api.files;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that one file cannot be read although its store is available. The file was deleted, has
 * changed, is damaged or has another format, so waiting does not help. The message names the file.
 */
final class UnreadableFileException extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadableFileException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** Wraps the error with which a format or a store has refused a file. */
  static UnreadableFileException of(String displayName, Exception cause) {
    return new UnreadableFileException(displayName + ": " + Outage.reasonOf(cause), cause);
  }
}
