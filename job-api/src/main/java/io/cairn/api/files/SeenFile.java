package io.cairn.api.files;

import java.nio.charset.StandardCharsets;

/**
 * A file in a watched directory, as checkpoints store it. Either the file has been read, or its
 * unread splits are in the same checkpoint.
 *
 * @param id the {@link Fingerprint} of the file's name. The special entry {@link #NONE} is not a
 *     file; it records that the source was watching the directory.
 * @param length the file's length when it was found to be complete
 */
record SeenFile(long id, long length) {
  static final SeenFile NONE = new SeenFile(Fingerprint.UNKNOWN, 0);

  static long idOf(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.of(bytes, 0, bytes.length);
  }
}
