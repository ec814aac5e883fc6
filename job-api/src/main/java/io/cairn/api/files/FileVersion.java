package io.cairn.api.files;

import io.cairn.api.SinceLevel;
import io.cairn.storage.blob.ForeignFile;

/**
 * Distinguishes a file in a watched directory from a later file with the same name. Checkpoints
 * store one version for each {@link SeenFile}, provided that the cluster's storage format level is
 * at least {@value SinceLevel#FILE_VERSIONS}.
 *
 * @param id the {@link SeenFile#id} of the file
 * @param modifiedMicros the file's {@link ForeignFile#modifiedMicros}
 * @param content the file's {@link Fingerprint#ofContent}. It is unknown until the task that found
 *     the file has opened it.
 * @param laterFiles how many new files have been found since this file last appeared in a listing
 *     of the directory
 */
record FileVersion(long id, long modifiedMicros, long content, int laterFiles) {

  /**
   * Returns a placeholder for a file that was found by an older release, which stored no versions.
   */
  static FileVersion unknown(long id) {
    return new FileVersion(id, ForeignFile.UNKNOWN_TIME, Fingerprint.UNKNOWN, 0);
  }
}
