package io.cairn.formats;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a schema registry did not answer or refused a request. The message that was being
 * read may be valid, so it must not be treated as a bad record.
 */
public final class RegistryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean isTransient;

  private RegistryException(String message, @Nullable Throwable cause, boolean isTransient) {
    super(message, cause);
    this.isTransient = isTransient;
  }

  /** Returns an exception for an error that will probably go away by itself. */
  static RegistryException transientError(String message, @Nullable Throwable cause) {
    return new RegistryException(message, cause, true);
  }

  /** Returns an exception for an error that a person has to fix. The exception's text says how. */
  static RegistryException permanentError(String message, @Nullable Throwable cause) {
    return new RegistryException(message, cause, false);
  }

  /** Returns whether the same call may succeed later without any intervention. */
  public boolean isTransient() {
    return isTransient;
  }
}
