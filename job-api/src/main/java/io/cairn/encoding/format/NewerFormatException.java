package io.cairn.encoding.format;

import io.cairn.api.Internal;
import java.io.IOException;

/**
 * Thrown for an intact file that a newer release has written. The one-line message names the file
 * and its version.
 */
@Internal
public final class NewerFormatException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message from {@link NewerFormat}. */
  public NewerFormatException(String line) {
    super(line);
  }
}
