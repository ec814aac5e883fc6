package io.cairn.api.files;

import java.nio.charset.StandardCharsets;

/**
 * A file in a watched directory, as checkpoints store it. The file has either been read, or its
 * splits are in the same checkpoint.
 *
 * @param id the {@link Fingerprint} of the file's name. The entry {@link #NONE} stands for no file,
 *     and shows that the directory was watched.
 * @param length the file's length when it was found to be complete
 */
record SeenFile(long id, long length) {
  static final SeenFile NONE = new SeenFile(Fingerprint.UNKNOWN, 0);

  static long idOf(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.of(bytes, 0, bytes.length);
  }
}
