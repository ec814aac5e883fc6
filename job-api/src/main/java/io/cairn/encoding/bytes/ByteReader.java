package io.cairn.encoding.bytes;

import io.cairn.api.Internal;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * A {@link DataInput} that reads from a range of a byte array. It behaves like a {@link
 * DataInputStream} but is faster: it reads a number with one memory access, and allocates nothing
 * for it. This class is not thread-safe.
 */
@Internal
public final class ByteReader implements DataInput {
  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] bytes;
  private int at;
  private int end;

  /** Creates a reader for the bytes from {@code from} up to, but excluding, {@code end}. */
  public ByteReader(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    reset(bytes, from, end);
  }

  /** Points the reader at another range, which may be in another array. */
  public void reset(byte[] next, int from, int until) {
    Objects.checkFromToIndex(from, until, next.length);
    bytes = next;
    at = from;
    end = until;
  }

  /** Returns the number of unread bytes. */
  public int remaining() {
    return end - at;
  }

  /** Reads the next 8 bytes if they are the given number, and returns whether they were. */
  public boolean skipIf(long expected) {
    boolean found = remaining() >= Long.BYTES && (long) LONGS.get(bytes, at) == expected;
    at += found ? Long.BYTES : 0;
    return found;
  }

  /** Returns the index of the next byte in the array. */
  public int position() {
    return at;
  }

  /** Writes the bytes that were read since an earlier {@link #position}. */
  public void copySince(int position, ByteWriter out) {
    out.write(bytes, position, at - position);
  }

  /** Skips bytes, and throws if there are fewer. */
  public void skipFully(int count) throws IOException {
    if (count < 0) {
      throw new IOException("length " + count + " is negative: the data is corrupt");
    }
    var unused = take(count);
  }

  @Override
  public void readFully(byte[] to) throws IOException {
    readFully(to, 0, to.length);
  }

  @Override
  public void readFully(byte[] to, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, to.length);
    System.arraycopy(bytes, take(length), to, offset, length);
  }

  @Override
  public int skipBytes(int count) {
    int skipped = Math.max(0, Math.min(count, remaining()));
    at += skipped;
    return skipped;
  }

  @Override
  public boolean readBoolean() throws IOException {
    return readByte() != 0;
  }

  @Override
  public byte readByte() throws IOException {
    return bytes[take(1)];
  }

  @Override
  public int readUnsignedByte() throws IOException {
    return readByte() & 0xff;
  }

  @Override
  public short readShort() throws IOException {
    return (short) SHORTS.get(bytes, take(Short.BYTES));
  }

  @Override
  public int readUnsignedShort() throws IOException {
    return readShort() & 0xffff;
  }

  @Override
  public char readChar() throws IOException {
    return (char) readShort();
  }

  @Override
  public int readInt() throws IOException {
    return (int) INTS.get(bytes, take(Integer.BYTES));
  }

  @Override
  public long readLong() throws IOException {
    return (long) LONGS.get(bytes, take(Long.BYTES));
  }

  @Override
  public float readFloat() throws IOException {
    return Float.intBitsToFloat(readInt());
  }

  @Override
  public double readDouble() throws IOException {
    return Double.longBitsToDouble(readLong());
  }

  /** Reads the given number of bytes as UTF-8 text. */
  String readText(int length) throws IOException {
    return new String(bytes, take(length), length, StandardCharsets.UTF_8);
  }

  /** Always throws, because {@link DataInput#readLine} would treat each byte as a character. */
  @Override
  public String readLine() {
    throw new UnsupportedOperationException(
        "readLine would treat bytes as characters; use readUTF");
  }

  @Override
  public String readUTF() throws IOException {
    int begin = at;
    int count = readUnsignedShort();
    int from = take(count);
    for (int i = from; i < at; i++) {
      if (bytes[i] < 0) {
        at = begin;
        return DataInputStream.readUTF(this);
      }
    }
    return new String(bytes, from, count, StandardCharsets.ISO_8859_1);
  }

  private int take(int count) throws EOFException {
    int from = at;
    if (count > end - from) {
      throw new EOFException(count + " bytes are needed, but only " + (end - from) + " are left");
    }
    at = from + count;
    return from;
  }
}
