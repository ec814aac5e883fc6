package io.cairn.coordinator.store;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ObjectStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Reads and writes small files of the blob store in one piece. The methods block. */
public final class WholeFiles {
  /**
   * The maximum size of a file that is read. The limit is far above the size of the metadata for
   * 10,000 tasks.
   */
  private static final long MAX_BYTES = 256L << 20;

  private WholeFiles() {}

  /**
   * Returns a file's content, or null if the file does not exist. If the file is too large to be a
   * metadata file, the result is an empty array.
   */
  public static byte @Nullable [] read(BlobStore store, String path) throws IOException {
    try (BlobInput in = store.open(path)) {
      byte[] bytes = new byte[in.length() > MAX_BYTES ? 0 : (int) in.length()];
      in.readFully(0, bytes, 0, bytes.length);
      return bytes;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /**
   * Returns whether the file is listed as empty, as HDFS lists one that a former leader has left
   * open. Reading such a file can take many seconds, and then fail.
   */
  static boolean isListedAsEmpty(BlobStore store, String path) throws IOException {
    return store.list(path.substring(0, path.lastIndexOf('/'))).stream()
        .anyMatch(file -> file.path().equals(path) && file.length() == 0);
  }

  /** Creates a file that does not exist yet. The file is durable when this method returns. */
  public static void write(BlobStore store, String path, byte[] bytes) throws IOException {
    BlobOutput out = ObjectStore.createUnique(store, path);
    try {
      out.write(bytes, 0, bytes.length);
      out.close();
    } catch (IOException e) {
      out.abort();
      throw e;
    }
  }
}
