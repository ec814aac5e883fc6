package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;

/**
 * Distinguishes a file in a watched directory from a later file with the same name. From format
 * level {@value #FORMAT_LEVEL} on, checkpoints store a version for each {@link SeenFile}.
 *
 * @param id the {@link SeenFile#id} of the file
 * @param modifiedMicros the file's {@link ForeignFile#modifiedMicros}
 * @param content the file's {@link Fingerprint#ofContent}. The fingerprint is unknown until the
 *     file is opened by the instance that found it.
 * @param laterFiles how many other files have been found since this one was last listed
 */
record FileVersion(long id, long modifiedMicros, long content, int laterFiles) {
  static final int FORMAT_LEVEL = 7;

  /**
   * Returns a placeholder for a file that was found by an older release, which stored no versions.
   */
  static FileVersion unknown(long id) {
    return new FileVersion(id, ForeignFile.UNKNOWN_TIME, Fingerprint.UNKNOWN, 0);
  }
}
