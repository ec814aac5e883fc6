package io.cairn.flink.adapter.bytes;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Collects bytes for a {@link Rope}. Up to {@link Rope#CHUNK_BYTES} stay in the heap, and more go
 * to a file. A spool need not be closed, and is not thread-safe.
 */
public final class Spool extends OutputStream {
  private static final int FIRST_BYTES = 256;

  private final Supplier<Path> directory;
  private final DataOutputSerializer buffer = new DataOutputSerializer(FIRST_BYTES);
  private @Nullable Path file;
  private long fileBytes;

  /** Begins without bytes. The directory must be one that is deleted when the task ends. */
  public Spool(Supplier<Path> directory) {
    this.directory = directory;
  }

  @Override
  public void write(int value) throws IOException {
    makeRoom();
    buffer.write(value);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0, count; done < length; done += count) {
      makeRoom();
      count = Math.min(length - done, Rope.CHUNK_BYTES - buffer.length());
      buffer.write(bytes, offset + done, count);
    }
  }

  private void makeRoom() throws IOException {
    if (buffer.length() == Rope.CHUNK_BYTES) {
      var unused = spill();
    }
  }

  private Path spill() throws IOException {
    Path into = file == null ? Files.createTempFile(directory.get(), "spool-", "") : file;
    file = into;
    try (OutputStream out = new FileOutputStream(into.toFile(), true)) {
      out.write(buffer.getSharedBuffer(), 0, buffer.length());
    }
    fileBytes += buffer.length();
    buffer.clear();
    return into;
  }

  public long length() {
    return fileBytes + buffer.length();
  }

  /** Returns all that has been written, as one piece. */
  public Rope toRope() throws IOException {
    return file == null
        ? Rope.of(buffer.getCopyOfBuffer())
        : Rope.of(new Rope.InFile(spill()), fileBytes);
  }
}
