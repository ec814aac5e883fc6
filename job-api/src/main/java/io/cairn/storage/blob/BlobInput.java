package io.cairn.storage.blob;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** A file that is open for reading at any position. Several threads may use it at once. */
public interface BlobInput extends Closeable {

  /** Returns the file's length in bytes at the time when it was opened. */
  long length();

  /**
   * Reads exactly {@code length} bytes, starting at {@code position} in the file.
   *
   * @throws java.io.EOFException if the file ends before all bytes are read
   */
  void readFully(long position, byte[] bytes, int offset, int length) throws IOException;

  /**
   * Fills the rest of a buffer with bytes, starting at {@code position} in the file.
   *
   * @throws java.io.EOFException if the file ends before the buffer is full
   */
  default void readFully(long position, ByteBuffer target) throws IOException {
    byte[] bytes = new byte[target.remaining()];
    readFully(position, bytes, 0, bytes.length);
    target.put(bytes);
  }

  /**
   * Returns a stream from a position to the end of the file. The caller closes the stream, which is
   * not thread-safe.
   */
  InputStream stream(long from) throws IOException;
}
