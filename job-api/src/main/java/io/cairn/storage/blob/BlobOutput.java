package io.cairn.storage.blob;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A file that is being written to a {@link BlobStore}. Only one thread may use it at a time.
 *
 * <p>{@link #close} makes the file durable: once it returns, the bytes survive a power failure of
 * the machines that hold them. If it throws, the file may be missing, incomplete or complete. A
 * writer that fails midway calls {@link #abort} <em>instead of</em> {@code close}.
 */
public abstract class BlobOutput extends OutputStream {

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public abstract void write(byte[] bytes, int offset, int length) throws IOException;

  /** Makes the file durable and closes it. Does nothing if it is already closed or aborted. */
  @Override
  public abstract void close() throws IOException;

  /**
   * Closes the file and tries to delete it. This method is meant for handling failures, so it never
   * throws. It does nothing if the file is already closed or aborted.
   */
  public abstract void abort();
}
