package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;

/**
 * Tells a file of a watched directory from a later file of the same name. Checkpoints hold it
 * beside the {@link SeenFile} from format level {@value #FORMAT_LEVEL} on.
 *
 * @param id as in {@link SeenFile}
 * @param modifiedMicros as in {@link ForeignFile}
 * @param content its {@link Fingerprint#ofContent}; unknown until the instance that has taken the
 *     file opens it
 * @param laterFiles how many other files were taken since this one was last listed
 */
record FileVersion(long id, long modifiedMicros, long content, int laterFiles) {
  static final int FORMAT_LEVEL = 7;

  /** That of a file which an older release has taken. */
  static FileVersion unknown(long id) {
    return new FileVersion(id, ForeignFile.UNKNOWN_TIME, Fingerprint.UNKNOWN, 0);
  }
}
