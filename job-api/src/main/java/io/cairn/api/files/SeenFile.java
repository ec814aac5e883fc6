package io.cairn.api.files;

import java.nio.charset.StandardCharsets;

/**
 * A checkpoint's entry for a file that a source has found in a watched directory. Either the file
 * has been read completely, or the same checkpoint holds splits for its unread parts.
 *
 * <p>The special entry {@link #NONE} stands for no file. It only records that the source was
 * watching the directory.
 *
 * @param id the {@link Fingerprint} of the file's name
 * @param length the file's length when the source decided that its writer had finished
 */
record SeenFile(long id, long length) {
  static final SeenFile NONE = new SeenFile(Fingerprint.UNKNOWN, 0);

  static long idOf(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return Fingerprint.of(bytes, 0, bytes.length);
  }
}
