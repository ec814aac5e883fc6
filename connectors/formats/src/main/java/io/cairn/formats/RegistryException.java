package io.cairn.formats;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A schema registry does not answer, or refuses: what was to be read may be in order. */
public final class RegistryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final boolean isTransient;

  private RegistryException(String message, @Nullable Throwable cause, boolean isTransient) {
    super(message, cause);
    this.isTransient = isTransient;
  }

  /** An error that will probably pass. */
  static RegistryException passing(String message, @Nullable Throwable cause) {
    return new RegistryException(message, cause, true);
  }

  /** An error that somebody has to mend; the message says how. */
  static RegistryException lasting(String message, @Nullable Throwable cause) {
    return new RegistryException(message, cause, false);
  }

  /** Whether the same call may succeed later, without anybody changing anything. */
  public boolean isTransient() {
    return isTransient;
  }
}
