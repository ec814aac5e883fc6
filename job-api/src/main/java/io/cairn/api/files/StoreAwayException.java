package io.cairn.api.files;

import java.io.IOException;

/** The store did not give a file, though the file may be well. The source tries again. */
final class StoreAwayException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Exception why;

  StoreAwayException(String called, Exception why) {
    super(called + ": " + Outage.reasonOf(why), why);
    this.why = why;
  }

  /** What the store has thrown. */
  Exception why() {
    return why;
  }
}
