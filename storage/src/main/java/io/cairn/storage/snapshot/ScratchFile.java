package io.cairn.storage.snapshot;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file that is created at the first write. On POSIX systems it has no name from then
 * on, so its space is freed however the process ends. Only one thread may use an instance.
 */
public final class ScratchFile implements Closeable {
  private final Path directory;
  private @Nullable FileChannel channel;
  private long length;

  /** Creates an empty instance whose file will be in the given directory. */
  public ScratchFile(Path directory) {
    this.directory = directory;
  }

  /** Returns the number of bytes written. */
  public long length() {
    return length;
  }

  /** Writes the remaining bytes of a buffer at the end. */
  public void append(ByteBuffer content) throws IOException {
    try {
      if (channel == null) {
        channel =
            FileChannel.open(
                Files.createTempFile(directory, "cairn-", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      while (content.hasRemaining()) {
        length += channel.write(content, length);
      }
    } catch (IOException e) {
      throw new IOException("cannot write a temporary file in " + directory + ": " + e, e);
    }
  }

  /** Fills the rest of a buffer with the bytes from a position on. */
  public void read(long position, ByteBuffer target) throws IOException {
    for (long at = position; target.hasRemaining(); ) {
      int count = channel == null ? -1 : channel.read(target, at);
      if (count < 0) {
        throw new EOFException("a temporary file in " + directory + " ends at " + at);
      }
      at += count;
    }
  }

  /** Discards the content. The instance can be used again. */
  @Override
  public void close() throws IOException {
    length = 0;
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }
}
