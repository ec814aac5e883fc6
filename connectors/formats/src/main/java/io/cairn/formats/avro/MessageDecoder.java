package io.cairn.formats.avro;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * An Avro binary decoder for one message at a time. It refuses any value whose declared length
 * exceeds the size of the message. Avro's own decoder lacks this check, and allocates the declared
 * length before it reads. Five corrupt bytes could make that decoder allocate 2 GiB. The task would
 * then fail with an {@code OutOfMemoryError}, even if the job is set to skip bad records.
 */
public final class MessageDecoder extends Decoder {
  private BinaryDecoder in = DecoderFactory.get().binaryDecoder(new byte[0], null);
  private byte[] text = new byte[0];
  private int size;

  /** Starts decoding a message at the given offset. */
  public void begin(byte[] message, int offset) {
    size = message.length - offset;
    in = DecoderFactory.get().binaryDecoder(message, offset, size, in);
  }

  public boolean isEnd() throws IOException {
    return in.isEnd();
  }

  private int readLength() throws IOException {
    long length = in.readLong();
    if (length < 0 || length > size) {
      throw new IOException(
          "a value of " + length + " bytes cannot be in a message of " + size + " bytes");
    }
    return (int) length;
  }

  private byte[] readCounted() throws IOException {
    byte[] bytes = new byte[readLength()];
    in.readFixed(bytes);
    return bytes;
  }

  @Override
  public String readString() throws IOException {
    int length = readLength();
    if (text.length < length) {
      text = new byte[length];
    }
    in.readFixed(text, 0, length);
    return new String(text, 0, length, StandardCharsets.UTF_8);
  }

  @Override
  public Utf8 readString(@Nullable Utf8 old) throws IOException {
    return new Utf8(readCounted());
  }

  @Override
  public ByteBuffer readBytes(@Nullable ByteBuffer old) throws IOException {
    return ByteBuffer.wrap(readCounted());
  }

  @Override
  public void readFixed(byte[] bytes, int start, int length) throws IOException {
    in.readFixed(bytes, start, length);
  }

  @Override
  public void skipFixed(int length) throws IOException {
    in.skipFixed(length);
  }

  @Override
  public void readNull() throws IOException {
    in.readNull();
  }

  @Override
  public boolean readBoolean() throws IOException {
    return in.readBoolean();
  }

  @Override
  public int readInt() throws IOException {
    return in.readInt();
  }

  @Override
  public long readLong() throws IOException {
    return in.readLong();
  }

  @Override
  public float readFloat() throws IOException {
    return in.readFloat();
  }

  @Override
  public double readDouble() throws IOException {
    return in.readDouble();
  }

  @Override
  public void skipString() throws IOException {
    in.skipString();
  }

  @Override
  public void skipBytes() throws IOException {
    in.skipBytes();
  }

  @Override
  public int readEnum() throws IOException {
    return in.readEnum();
  }

  @Override
  public long readArrayStart() throws IOException {
    return in.readArrayStart();
  }

  @Override
  public long arrayNext() throws IOException {
    return in.arrayNext();
  }

  @Override
  public long skipArray() throws IOException {
    return in.skipArray();
  }

  @Override
  public long readMapStart() throws IOException {
    return in.readMapStart();
  }

  @Override
  public long mapNext() throws IOException {
    return in.mapNext();
  }

  @Override
  public long skipMap() throws IOException {
    return in.skipMap();
  }

  @Override
  public int readIndex() throws IOException {
    return in.readIndex();
  }
}
