package io.cairn.api.files;

import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a file sink's output on the local disk of the agent, the process that runs the task, until
 * the output has been uploaded to the file store. The local files are not needed after a crash, so
 * they are never synced. One thread writes the files, and another uploads them.
 */
final class Spool {
  /**
   * The size at which the sink begins a new file, so that the finished file can be uploaded. It is
   * the size of an HDFS block.
   */
  static final long FILE_BYTES = 128L << 20;

  /**
   * The disk space that is kept free for the state of tasks. On a small disk, only a tenth of the
   * disk is kept free.
   */
  private static final long MOST_RESERVED_BYTES = 10L << 30;

  private static final long LOOK_AGAIN_MILLIS = 1_000;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final Logger log = LoggerFactory.getLogger(Spool.class);

  private final Path directory;

  /** The names of the complete files that have not been uploaded yet. */
  private final Set<String> unsent = new HashSet<>();

  Spool(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates a file. If the disk is nearly full, this method waits for pending uploads to free some
   * space. If there is still no room, or if the disk cannot be written, the file is written
   * directly to the store.
   */
  BlobOutput create(String name, SpooledOutput.Direct direct) throws IOException {
    Path file = directory.resolve(name);
    OutputStream local = null;
    try {
      Files.createDirectories(directory);
      if (awaitRoom()) {
        local = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
      }
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      log.debug("the agent's disk does not take {}", file, e);
    }
    return new SpooledOutput(file, local, () -> ended(name), direct);
  }

  /** Waits for disk space while uploads are pending, and returns whether there is enough. */
  private synchronized boolean awaitRoom() throws IOException {
    FileStore disk = Files.getFileStore(directory);
    long reserved = Math.min(MOST_RESERVED_BYTES, disk.getTotalSpace() / 10);
    while (!unsent.isEmpty() && disk.getUsableSpace() < reserved) {
      try {
        wait(LOOK_AGAIN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("stopped while the disk was full of unsent output");
      }
    }
    return disk.getUsableSpace() >= reserved;
  }

  /** Records that a file is complete and waits to be uploaded. */
  private synchronized void ended(String name) {
    unsent.add(name);
  }

  private synchronized boolean isUnsent(String name) {
    return unsent.contains(name);
  }

  /**
   * Uploads a complete file and makes it durable. Does nothing if the file is already in the store.
   *
   * @throws java.nio.file.NoSuchFileException if the file has been deleted from the agent's disk
   */
  void send(String name, BlobStore store, String path) throws IOException {
    if (!isUnsent(name)) {
      return;
    }
    Path file = directory.resolve(name);
    try (InputStream input = Files.newInputStream(file)) {
      copy(input, createOrReplace(store, path));
    }
    Files.deleteIfExists(file);
    synchronized (this) {
      unsent.remove(name);
      notifyAll();
    }
  }

  private static void copy(InputStream input, BlobOutput output) throws IOException {
    try {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
        output.write(buffer, 0, read);
      }
    } catch (IOException | RuntimeException e) {
      output.abort();
      throw e;
    }
    output.close();
  }

  /**
   * Creates a file in the store. If the file exists, it is left over from a failed upload and is
   * replaced.
   */
  private static BlobOutput createOrReplace(BlobStore store, String path) throws IOException {
    try {
      return store.create(path);
    } catch (FileAlreadyExistsException e) {
      store.delete(path);
      return store.create(path);
    }
  }
}
