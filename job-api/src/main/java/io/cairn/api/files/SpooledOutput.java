package io.cairn.api.files;

import io.cairn.storage.blob.BlobOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An output file that is written to the local disk, from where it is later uploaded to the file
 * store. If writing to the disk fails, the bytes so far are copied to the store, and the rest is
 * written there directly. This class is not thread-safe.
 */
final class SpooledOutput extends BlobOutput {
  private final Path file;
  private final Runnable kept;
  private final Direct direct;
  private @Nullable OutputStream local;
  private @Nullable BlobOutput there;
  private long written;

  /** Creates the file in the store. */
  interface Direct {
    BlobOutput open() throws IOException;
  }

  /**
   * Wraps a file that has just been created.
   *
   * @param local the stream that writes {@code file}, or null to write everything to the store
   * @param kept is called when the file is complete and is on the agent's disk
   */
  SpooledOutput(Path file, @Nullable OutputStream local, Runnable kept, Direct direct) {
    this.file = file;
    this.local = local;
    this.kept = kept;
    this.direct = direct;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    OutputStream here = local;
    if (here != null) {
      try {
        here.write(bytes, offset, length);
        written += length;
        return;
      } catch (IOException e) {
        leave(here, e);
      }
    }
    there().write(bytes, offset, length);
  }

  private BlobOutput there() throws IOException {
    BlobOutput open = there;
    if (open == null) {
      open = direct.open();
      there = open;
    }
    return open;
  }

  /** Moves the file to the store. Bytes that the failed write has left on the disk are ignored. */
  private void leave(OutputStream here, IOException why) throws IOException {
    local = null;
    try {
      here.close();
    } catch (IOException e) {
      why.addSuppressed(e);
    }
    try (InputStream begun = Files.newInputStream(file)) {
      byte[] buffer = new byte[1 << 16];
      for (long left = written; left > 0; ) {
        int read = begun.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
        if (read == 0) {
          throw why;
        }
        there().write(buffer, 0, read);
        left -= read;
      }
    }
    Files.delete(file);
  }

  @Override
  public void close() throws IOException {
    OutputStream here = local;
    if (here != null) {
      local = null;
      here.close();
      kept.run();
    } else if (there != null) {
      there.close();
    }
  }

  @Override
  public void abort() {
    if (there != null) {
      there.abort();
    }
    try {
      if (local != null) {
        local.close();
      }
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The file is deleted with the spool directory when the task ends.
    }
  }
}
