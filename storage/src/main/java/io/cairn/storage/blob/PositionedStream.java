package io.cairn.storage.blob;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * Reads a file up to the length that it had when it was opened. Each call is a request to the
 * store, so the caller should read through a buffer. Closing the stream leaves the file open.
 */
final class PositionedStream extends InputStream {
  private final BlobInput file;
  private long position;

  PositionedStream(BlobInput file, long position) {
    this.file = file;
    this.position = position;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) {
      return 0;
    }
    if (position >= file.length()) {
      return -1;
    }
    int count = (int) Math.min(length, file.length() - position);
    file.readFully(position, bytes, offset, count);
    position += count;
    return count;
  }
}
