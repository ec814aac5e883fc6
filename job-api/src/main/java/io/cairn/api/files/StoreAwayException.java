package io.cairn.api.files;

import java.io.IOException;

/**
 * Signals that the store is unavailable, although the file may be intact. The source tries again.
 */
final class StoreAwayException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Exception why;

  StoreAwayException(String displayName, Exception why) {
    super(displayName + ": " + Outage.reasonOf(why), why);
    this.why = why;
  }

  /** Returns the exception that the store has thrown. */
  Exception why() {
    return why;
  }
}
