package io.cairn.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/** Computes and combines CRC-32C checksums (RFC 3720, appendix B.4), represented as ints. */
final class Crc32c {

  private static final int BUFFER_BYTES = 256 << 10;

  /**
   * The generator polynomial in reflected form, without its x^32 term. The highest bit is the
   * coefficient of x^0 and the lowest bit is that of x^31.
   */
  private static final int POLYNOMIAL = 0x82f63b78;

  /** The values x^8, x^16, x^32 and so on, modulo the polynomial. */
  private static final int[] POWERS = powers();

  private Crc32c() {}

  static int of(byte[] bytes) {
    return of(bytes, 0, bytes.length);
  }

  static int of(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }

  /** Returns the checksum of the buffer's remaining bytes, and consumes them. */
  static int of(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  static int of(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
      // The kernel copies directly into a buffer off the heap, but such a buffer is slow to create.
      long size = in.size();
      ByteBuffer buffer =
          size < BUFFER_BYTES
              ? ByteBuffer.allocate((int) size + 1)
              : ByteBuffer.allocateDirect(BUFFER_BYTES);
      while (in.read(buffer) >= 0) {
        crc.update(buffer.flip());
        buffer.clear();
      }
    }
    return (int) crc.getValue();
  }

  /**
   * Returns the checksum of the concatenation of two byte sequences, given the checksum of each
   * sequence.
   *
   * <p>A CRC is the remainder of a polynomial division, and appending one bit to a sequence
   * multiplies its polynomial by x. The first checksum is therefore multiplied by x once for each
   * bit of the second sequence, and the second checksum is then added.
   */
  static int joined(int first, int second, long secondLength) {
    int moved = first;
    for (int i = 0; secondLength >> i != 0; i++) {
      if ((secondLength >> i & 1) != 0) {
        moved = product(moved, POWERS[i]);
      }
    }
    return moved ^ second;
  }

  private static int[] powers() {
    int[] powers = new int[Long.SIZE - 1];
    powers[0] = 1 << (Integer.SIZE - 1 - Byte.SIZE);
    for (int i = 1; i < powers.length; i++) {
      powers[i] = product(powers[i - 1], powers[i - 1]);
    }
    return powers;
  }

  private static int product(int left, int right) {
    int sum = 0;
    int shifted = right;
    for (int bit = Integer.SIZE - 1; bit >= 0; bit--) {
      if ((left >>> bit & 1) != 0) {
        sum ^= shifted;
      }
      shifted = (shifted >>> 1) ^ ((shifted & 1) == 0 ? 0 : POLYNOMIAL);
    }
    return sum;
  }

  static String mismatch(int expected, int found) {
    return String.format("CRC32C is %08x, should be %08x", found, expected);
  }
}
