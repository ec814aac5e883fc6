package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import io.cairn.encoding.bytes.DeclaredBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Writes and reads lengths and indexes as variable-length integers. Each byte holds 7 bits, lowest
 * bits first. The high bit is set in every byte but the last.
 */
@Internal
public final class Lengths {

  private Lengths() {}

  public static void write(int length, DataOutput out) throws IOException {
    int rest = length;
    while ((rest & ~0x7f) != 0) {
      out.writeByte((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    out.writeByte(rest);
  }

  public static int read(DataInput in) throws IOException {
    int length = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      byte next = in.readByte();
      length |= (next & 0x7f) << shift;
      if (next >= 0) {
        if (length < 0) {
          break;
        }
        return length;
      }
    }
    throw new IOException("a length is negative or too long: the data is corrupt");
  }

  public static void writeBytes(byte[] bytes, DataOutput out) throws IOException {
    write(bytes.length, out);
    out.write(bytes);
  }

  public static byte[] readBytes(DataInput in) throws IOException {
    return DeclaredBytes.read(in, read(in));
  }
}
