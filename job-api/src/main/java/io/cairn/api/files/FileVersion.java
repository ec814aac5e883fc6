package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;

/**
 * Distinguishes a file in a watched directory from a later file with the same name. From format
 * level {@value #FORMAT_LEVEL} on, checkpoints store one for each {@link SeenFile}.
 *
 * @param id the {@link SeenFile#id} of the file
 * @param modifiedMicros the file's {@link ForeignFile#modifiedMicros}
 * @param content the file's {@link Fingerprint#ofContent}. It is unknown until the instance that
 *     found the file opens it.
 * @param laterFiles how many other files have been found since this one was last listed
 */
record FileVersion(long id, long modifiedMicros, long content, int laterFiles) {
  static final int FORMAT_LEVEL = 7;

  /**
   * Returns the version of a file that an older release has found, about which nothing is known.
   */
  static FileVersion unknown(long id) {
    return new FileVersion(id, ForeignFile.UNKNOWN_TIME, Fingerprint.UNKNOWN, 0);
  }
}
