package io.cairn.storage.blob;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a store cannot be opened yet for a reason that may go away without a restart, such as
 * an unknown host name or a failed Kerberos login.
 */
final class StoreNotReadyException extends IOException {

  private static final long serialVersionUID = 1L;

  StoreNotReadyException(String why, @Nullable Throwable cause) {
    super(why, cause);
  }
}
