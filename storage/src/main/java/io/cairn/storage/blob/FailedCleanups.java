package io.cairn.storage.blob;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a failure to delete a file that is no longer needed. The failure is only logged, because
 * there is no caller to which it could be thrown. The file is left behind as an orphan.
 */
final class FailedCleanups {

  private static final Logger LOG = LoggerFactory.getLogger(FailedCleanups.class);

  private FailedCleanups() {}

  static void log(String action, String file, IOException failure) {
    LOG.warn("could not {} {}, which is left as an orphan: {}", action, file, failure.toString());
  }
}
