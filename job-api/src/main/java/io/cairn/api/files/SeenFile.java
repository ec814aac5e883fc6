package io.cairn.api.files;

import java.nio.charset.StandardCharsets;

/**
 * A file of a directory that is watched, as a checkpoint knows it: its parts are in the position,
 * or read.
 *
 * @param id the {@link Fingerprint} of its name; unknown: none, but the directory is watched
 * @param length when it was complete
 */
record SeenFile(long id, long length) {
  static final SeenFile NONE = new SeenFile(Fingerprint.UNKNOWN, 0);

  static long idOf(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.of(bytes, 0, bytes.length);
  }
}
