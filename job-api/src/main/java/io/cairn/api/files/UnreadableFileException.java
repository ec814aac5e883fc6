package io.cairn.api.files;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The store answers, but one file cannot be read: it is deleted, changed, damaged or of another
 * format. Waiting does not help. The message names the file.
 */
final class UnreadableFileException extends IOException {
  private static final long serialVersionUID = 1L;

  UnreadableFileException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** A file that its format or its store has refused. */
  static UnreadableFileException of(String called, Exception cause) {
    return new UnreadableFileException(called + ": " + Outage.reasonOf(cause), cause);
  }
}
