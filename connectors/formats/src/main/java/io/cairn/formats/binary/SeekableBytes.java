package io.cairn.formats.binary;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;

/**
 * An input stream over a file that supports seeking. Each seek to another position opens a new
 * stream.
 */
public final class SeekableBytes extends InputStream {
  private final BlobInput bytes;
  private InputStream in;
  private long position;

  public SeekableBytes(BlobInput bytes) throws IOException {
    this.bytes = bytes;
    this.in = bytes.stream(0);
  }

  public long position() {
    return position;
  }

  public void seek(long to) throws IOException {
    if (to != position) {
      in.close();
      in = bytes.stream(to);
      position = to;
    }
  }

  @Override
  public int read() throws IOException {
    int value = in.read();
    position += value < 0 ? 0 : 1;
    return value;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read = in.read(into, offset, length);
    position += Math.max(0, read);
    return read;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
