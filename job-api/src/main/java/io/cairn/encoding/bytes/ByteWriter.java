package io.cairn.encoding.bytes;

import io.cairn.api.Internal;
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
 * A {@link DataOutput} that writes into a growing, reusable byte array. It produces the same bytes
 * as a {@link DataOutputStream}, but writes a number with one memory access. This class is not
 * thread-safe.
 */
@Internal
public final class ByteWriter implements DataOutput {
  private static final int MOST_UTF_BYTES = 0xffff;
  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int FIRST_BYTES = 256;

  private static final int USUAL_KEPT_BYTES = 64 * 1024;

  private final int keptBytes;

  private byte[] bytes = new byte[FIRST_BYTES];
  private int length;

  /** Creates a writer for single values. */
  public ByteWriter() {
    this(USUAL_KEPT_BYTES);
  }

  /**
   * Creates a writer.
   *
   * @param keptBytes the maximum size of the array that {@link #clear} keeps for reuse. This frees
   *     the memory after a huge value.
   */
  public ByteWriter(int keptBytes) {
    this.keptBytes = keptBytes;
  }

  /** Discards what has been written. */
  public void clear() {
    length = 0;
    if (bytes.length > keptBytes) {
      bytes = new byte[FIRST_BYTES];
    }
  }

  /**
   * Returns the internal array, whose first {@link #length} bytes are valid until the next write.
   */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the number of bytes written. */
  public int length() {
    return length;
  }

  /** Returns a copy of the bytes written. */
  public byte[] copy() {
    return Arrays.copyOf(bytes, length);
  }

  @Override
  public void write(int value) {
    int to = room(1); // This may replace the array, so it must come before the array access.
    bytes[to] = (byte) value;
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

  /** Overwrites four bytes that have already been written. */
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

  /** Writes the format of {@link DataOutputStream#writeUTF}, with a fast path for plain ASCII. */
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

  /** Adapts this writer to an {@link OutputStream}. */
  private final class ToHere extends OutputStream {
    @Override
    public void write(int value) {
      ByteWriter.this.write(value);
    }

    @Override
    public void write(byte[] from, int offset, int count) {
      ByteWriter.this.write(from, offset, count);
    }
  }
}
