package io.cairn.encoding.bytes;

import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * Writes into an array that grows and is used again. The same bytes as a {@link DataOutputStream},
 * but a number is one store. Of one thread.
 */
public final class ByteWriter implements DataOutput {
  private static final int MOST_UTF_BYTES = 0xffff;
  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int FIRST_BYTES = 256;

  /** An array that one huge value has made larger than this is not kept. */
  private static final int KEPT_BYTES = 64 * 1024;

  private byte[] bytes = new byte[FIRST_BYTES];
  private int length;

  /** Begins again. */
  public void clear() {
    length = 0;
    if (bytes.length > KEPT_BYTES) {
      bytes = new byte[FIRST_BYTES];
    }
  }

  /** What is written, in its first {@link #length} bytes; until the next call. */
  public byte[] bytes() {
    return bytes;
  }

  /** How many bytes are written. */
  public int length() {
    return length;
  }

  /** What is written, in an array of its own. */
  public byte[] copy() {
    return Arrays.copyOf(bytes, length);
  }

  @Override
  public void write(int octet) {
    int to = room(1); // bytes may be another array now
    bytes[to] = (byte) octet;
  }

  @Override
  public void write(byte[] from) {
    write(from, 0, from.length);
  }

  @Override
  public void write(byte[] from, int offset, int count) {
    int to = room(count);
    System.arraycopy(from, offset, bytes, to, count);
  }

  @Override
  public void writeBoolean(boolean value) {
    write(value ? 1 : 0);
  }

  @Override
  public void writeByte(int value) {
    write(value);
  }

  @Override
  public void writeShort(int value) {
    int to = room(Short.BYTES);
    SHORTS.set(bytes, to, (short) value);
  }

  @Override
  public void writeChar(int value) {
    writeShort(value);
  }

  @Override
  public void writeInt(int value) {
    int to = room(Integer.BYTES);
    INTS.set(bytes, to, value);
  }

  /** Writes a number over what was written before. */
  public void setInt(int at, int value) {
    Objects.checkFromIndexSize(at, Integer.BYTES, length);
    INTS.set(bytes, at, value);
  }

  @Override
  public void writeLong(long value) {
    int to = room(Long.BYTES);
    LONGS.set(bytes, to, value);
  }

  @Override
  public void writeFloat(float value) {
    writeInt(Float.floatToIntBits(value));
  }

  @Override
  public void writeDouble(double value) {
    writeLong(Double.doubleToLongBits(value));
  }

  @Override
  public void writeBytes(String text) {
    for (int i = 0; i < text.length(); i++) {
      write(text.charAt(i));
    }
  }

  @Override
  public void writeChars(String text) {
    for (int i = 0; i < text.length(); i++) {
      writeChar(text.charAt(i));
    }
  }

  /** In the form of {@link DataOutputStream#writeUTF}; by that, unless it is plain ASCII. */
  @Override
  public void writeUTF(String text) throws IOException {
    int begin = length;
    int count = text.length();
    if (count <= MOST_UTF_BYTES) {
      writeShort(count);
      int from = room(count);
      int done = 0;
      for (char next; done < count && (next = text.charAt(done)) > 0 && next < 0x80; done++) {
        bytes[from + done] = (byte) next;
      }
      if (done == count) {
        return;
      }
      length = begin;
    }
    new DataOutputStream(new ToHere()).writeUTF(text);
  }

  private int room(int more) {
    int from = length;
    if (bytes.length - from < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(from, more)));
    }
    length = from + more;
    return from;
  }

  /** This writer as a stream. */
  private final class ToHere extends OutputStream {
    @Override
    public void write(int octet) {
      ByteWriter.this.write(octet);
    }

    @Override
    public void write(byte[] from, int offset, int count) {
      ByteWriter.this.write(from, offset, count);
    }
  }
}
