package io.cairn.flink.adapter.bytes;

import java.io.IOException;
import org.apache.flink.core.fs.FSDataInputStream;

/** Reads a {@link Rope} through a buffer. This class is not thread-safe. */
final class RopeInput extends FSDataInputStream {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Rope rope;
  private byte[] buffer = {};
  private long bufferStart;
  private long position;

  RopeInput(Rope rope) {
    this.rope = rope;
  }

  /** Returns how many bytes the buffer has from the position on, which is 0 only at the end. */
  private int fill() throws IOException {
    if (position < bufferStart || position >= bufferStart + buffer.length) {
      bufferStart = position;
      buffer = rope.slice(position, Math.min(rope.length(), position + BUFFER_BYTES)).toArray();
    }
    return (int) (bufferStart + buffer.length - position);
  }

  @Override
  public int read() throws IOException {
    return fill() == 0 ? -1 : Byte.toUnsignedInt(buffer[(int) (position++ - bufferStart)]);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = Math.min(length, fill());
    System.arraycopy(buffer, (int) (position - bufferStart), into, offset, count);
    position += count;
    return count == 0 && length > 0 ? -1 : count;
  }

  @Override
  public int available() {
    return (int) Math.min(Integer.MAX_VALUE, rope.length() - position);
  }

  @Override
  public void seek(long desired) throws IOException {
    if (desired < 0 || desired > rope.length()) {
      throw new IOException(
          "the position " + desired + " is outside of " + rope.length() + " bytes");
    }
    position = desired;
  }

  @Override
  public long getPos() {
    return position;
  }
}
