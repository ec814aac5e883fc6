package io.cairn.formats;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;

/** Reads a file at a position that moves; a new stream is opened when it has moved. */
final class SeekableBytes extends InputStream {
  private final BlobInput bytes;
  private InputStream in;
  private long position;

  SeekableBytes(BlobInput bytes) throws IOException {
    this.bytes = bytes;
    this.in = bytes.stream(0);
  }

  long position() {
    return position;
  }

  void seek(long to) throws IOException {
    if (to != position) {
      in.close();
      in = bytes.stream(to);
      position = to;
    }
  }

  @Override
  public int read() throws IOException {
    int octet = in.read();
    position += octet < 0 ? 0 : 1;
    return octet;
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
