package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Computes the fingerprints by which sources recognize a file even after it has grown or has been
 * renamed. A fingerprint is the first 64 bits of a SHA-256 hash over some of the file's bytes.
 */
final class Fingerprint {
  /**
   * How many bytes at the start of a file a fingerprint covers. That is enough to identify a text
   * file if one of its first lines has a timestamp.
   */
  static final int START_BYTES = 1 << 10;

  /**
   * How many bytes a fingerprint covers just before the position up to which a file was read. These
   * bytes show whether the file is unchanged up to that position.
   */
  static final int END_BYTES = 1 << 8;

  /** Stands for a fingerprint that was never computed. */
  static final long UNKNOWN = 0;

  /** Stands for a file of which nothing has been read, so any content is acceptable. */
  static final long OF_NOTHING = 1;

  /**
   * How many bytes {@link #ofContent} covers at each end of a file. A small file is covered
   * completely.
   */
  private static final int CONTENT_END_BYTES = 128 << 10;

  private Fingerprint() {}

  static boolean isTaken(long fingerprint) {
    return fingerprint != UNKNOWN && fingerprint != OF_NOTHING;
  }

  /** Returns the fingerprint of the given bytes. */
  static long of(byte[] bytes, int from, int count) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // Every JDK has SHA-256.
    }
    digest.update(bytes, from, count);
    long fingerprint = ByteBuffer.wrap(digest.digest()).getLong();
    return isTaken(fingerprint) ? fingerprint : ~fingerprint;
  }

  /**
   * Returns the fingerprint of the first {@code length} bytes of a file. Only the start and the end
   * of that range are hashed.
   */
  static long upTo(BlobInput file, long length) throws IOException {
    return ofEnds(file, length, START_BYTES, END_BYTES);
  }

  /**
   * Returns a fingerprint like {@link #upTo}, but over many more bytes, so that it can tell two
   * versions of a file apart.
   */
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
