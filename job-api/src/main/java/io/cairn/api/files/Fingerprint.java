package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** By which a file is known again, though it has grown or has another name: 64 bits of SHA-256. */
final class Fingerprint {
  /** What a text begins with tells it from others, if one of its first lines has a time in it. */
  static final int START_BYTES = 1 << 10;

  /** The last lines that were read tell whether it is still the same up to there. */
  static final int END_BYTES = 1 << 8;

  /** Where nobody has taken one. */
  static final long UNKNOWN = 0;

  /** Of a file of which nothing was read: it may still become another one. */
  static final long OF_NOTHING = 1;

  /** A file of up to twice this length is told from another by all its bytes. */
  private static final int CONTENT_END_BYTES = 128 << 10;

  private Fingerprint() {}

  static boolean isTaken(long print) {
    return print != UNKNOWN && print != OF_NOTHING;
  }

  /** That of some bytes. */
  static long of(byte[] bytes, int from, int count) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every JDK has it
    }
    digest.update(bytes, from, count);
    long print = ByteBuffer.wrap(digest.digest()).getLong();
    return isTaken(print) ? print : ~print;
  }

  /** That of the first so many bytes of a file, taken from where they begin and where they end. */
  static long upTo(BlobInput file, long length) throws IOException {
    return ofEnds(file, length, START_BYTES, END_BYTES);
  }

  /** Like {@link #upTo}, of so much more that it tells two versions of a file apart. */
  static long ofContent(BlobInput file, long length) throws IOException {
    return ofEnds(file, length, CONTENT_END_BYTES, CONTENT_END_BYTES);
  }

  private static long ofEnds(BlobInput file, long length, int startBytes, int endBytes)
      throws IOException {
    int start = (int) Math.min(length, startBytes);
    int end = (int) Math.min(length - start, endBytes);
    byte[] bytes = new byte[start + end];
    file.readFully(0, bytes, 0, start);
    file.readFully(length - end, bytes, start, end);
    return of(bytes, 0, bytes.length);
  }
}
