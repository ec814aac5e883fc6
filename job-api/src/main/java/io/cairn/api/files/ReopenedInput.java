package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * An input file that survives an outage of its store. After a failed read, the next read opens the
 * file again. {@link #isAway} lets the caller tell an outage from a damaged file. This class is not
 * thread-safe.
 */
final class ReopenedInput implements BlobInput {
  private final Opening opening;
  private final long length;
  private @Nullable BlobInput file;
  private boolean away;

  /** Opens the file. */
  interface Opening {
    BlobInput open() throws IOException;
  }

  private interface Read<R> {
    R from(BlobInput file) throws IOException;
  }

  ReopenedInput(Opening opening) throws IOException {
    this.opening = opening;
    BlobInput first = opening.open();
    this.file = first;
    this.length = first.length();
  }

  /** Returns whether the last read failed because of the store, so that the file may be intact. */
  boolean isAway() {
    return away;
  }

  @Override
  public long length() {
    return length;
  }

  private <R> R read(Read<R> what) throws IOException {
    BlobInput open = file;
    try {
      if (open == null) {
        open = opening.open();
        file = open;
      }
      R read = what.from(open);
      away = false;
      return read;
    } catch (IOException e) {
      throw noted(e);
    }
  }

  private IOException noted(IOException failure) {
    away =
        !(failure instanceof EOFException
            || failure instanceof NoSuchFileException
            || failure instanceof InterruptedIOException
            || failure instanceof ClosedByInterruptException);
    if (away) {
      try {
        close();
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    return failure;
  }

  @Override
  public void readFully(long position, byte[] bytes, int offset, int count) throws IOException {
    var unused =
        read(
            open -> {
              open.readFully(position, bytes, offset, count);
              return count;
            });
  }

  @Override
  public void readFully(long position, ByteBuffer target) throws IOException {
    int begin = target.position();
    var unused =
        read(
            open -> {
              open.readFully(position, target.position(begin));
              return begin;
            });
  }

  @Override
  public InputStream stream(long from) throws IOException {
    return new FilterInputStream(read(open -> open.stream(from))) {
      @Override
      public int read() throws IOException {
        try {
          return in.read();
        } catch (IOException e) {
          throw noted(e);
        }
      }

      @Override
      public int read(byte[] bytes, int offset, int count) throws IOException {
        try {
          return in.read(bytes, offset, count);
        } catch (IOException e) {
          throw noted(e);
        }
      }
    };
  }

  @Override
  public void close() throws IOException {
    BlobInput open = file;
    file = null;
    if (open != null) {
      open.close();
    }
  }
}
