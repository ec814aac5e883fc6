package io.cairn.storage.blob;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs failed clean-ups, which have no caller to throw to. The file stays as an orphan. */
final class FailedCleanups {

  private static final Logger LOG = LoggerFactory.getLogger(FailedCleanups.class);

  private FailedCleanups() {}

  static void log(String action, String file, IOException failure) {
    LOG.warn("could not {} {}, which is left as an orphan: {}", action, file, failure.toString());
  }
}
