package io.cairn.coordinator.leader;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Small files of the blob store, read and written at once. Blocks. */
public final class WholeFiles {
  /** Far more than the metadata of 10,000 tasks has. */
  private static final long MAX_BYTES = 256L << 20;

  private WholeFiles() {}

  /** What a file holds; null when there is none, and nothing when it is too long for metadata. */
  public static byte @Nullable [] read(BlobStore store, String path) throws IOException {
    try (BlobInput in = store.open(path)) {
      byte[] bytes = new byte[in.length() > MAX_BYTES ? 0 : (int) in.length()];
      in.readFully(0, bytes, 0, bytes.length);
      return bytes;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Makes a file that is not there yet; durable when this returns. */
  static void write(BlobStore store, String path, byte[] bytes) throws IOException {
    BlobOutput out = store.create(path);
    try {
      out.write(bytes, 0, bytes.length);
      out.close();
    } catch (IOException e) {
      out.abort();
      throw e;
    }
  }
}
