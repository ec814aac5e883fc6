package io.cairn.encoding.bytes;

import java.io.DataInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Bytes behind their number: a damaged number must not take memory that nothing stands for. */
public final class DeclaredBytes {
  /** So much is taken before any of it is read; then never more than was there already. */
  private static final int CHUNK_BYTES = 1 << 16;

  private DeclaredBytes() {}

  /**
   * Reads so many.
   *
   * @throws java.io.EOFException if there are fewer
   * @throws IOException if the number is negative
   */
  public static byte[] read(DataInput in, int length) throws IOException {
    if (length < 0) {
      throw new IOException("length " + length + " is negative: this is not what was written");
    }
    byte[] bytes = new byte[Math.min(length, CHUNK_BYTES)];
    in.readFully(bytes);
    while (bytes.length < length) {
      int from = bytes.length;
      bytes = Arrays.copyOf(bytes, (int) Math.min(length, 2L * from));
      in.readFully(bytes, from, bytes.length - from);
    }
    return bytes;
  }

  /** The same as text in UTF-8; from an array it is not copied before. */
  public static String readText(DataInput in, int length) throws IOException {
    return in instanceof ByteReader here && length >= 0
        ? here.readText(length)
        : new String(read(in, length), StandardCharsets.UTF_8);
  }
}
