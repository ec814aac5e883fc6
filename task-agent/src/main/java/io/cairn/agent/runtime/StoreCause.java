package io.cairn.agent.runtime;

import io.cairn.storage.blob.StoreTrouble;
import java.util.Optional;

/**
 * Finds the trouble of a store among the causes of a task's failure. The leader sees only the
 * failure's reason, and excuses the failure if that text names such a trouble.
 */
final class StoreCause {
  private StoreCause() {}

  /**
   * Returns the reason, and puts a trouble in front of it that only a cause names.
   *
   * @param copy the exception as {@link io.cairn.agent.Thrown#copyOf} returns it, so that no code
   *     of the job runs here
   */
  static String prefixed(String reason, Throwable copy) {
    if (StoreTrouble.namedIn(reason).isPresent()) {
      return reason;
    }
    for (Throwable cause = copy; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      Optional<StoreTrouble> trouble =
          StoreTrouble.namedIn(message)
              .or(() -> StoreTrouble.behindS3Message(message))
              .or(() -> StoreTrouble.behindHdfsMessage(message));
      if (trouble.isPresent()) {
        return trouble.get().cause() + ": " + reason;
      }
    }
    return reason;
  }
}
