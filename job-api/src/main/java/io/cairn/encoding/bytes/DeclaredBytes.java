package io.cairn.encoding.bytes;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads bytes whose length the input itself declares. Memory is allocated only as the bytes arrive,
 * so a damaged length cannot exhaust the heap.
 */
@Internal
public final class DeclaredBytes {
  /**
   * The size of the first allocation. After that, the array at most doubles each time it is full.
   */
  private static final int CHUNK_BYTES = 1 << 16;

  private DeclaredBytes() {}

  /**
   * Reads the given number of bytes.
   *
   * @throws java.io.EOFException if the input has fewer
   * @throws IOException if the length is negative
   */
  public static byte[] read(DataInput in, int length) throws IOException {
    if (length < 0) {
      throw new IOException("length " + length + " is negative: the data is corrupt");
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

  /** Reads the given number of bytes as UTF-8 text. It avoids a copy for a {@link ByteReader}. */
  public static String readText(DataInput in, int length) throws IOException {
    return in instanceof ByteReader here && length >= 0
        ? here.readText(length)
        : new String(read(in, length), StandardCharsets.UTF_8);
  }
}
