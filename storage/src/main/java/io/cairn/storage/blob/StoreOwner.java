package io.cairn.storage.blob;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;

/** Reads the file that records which cluster owns the root of a blob store. */
public final class StoreOwner {
  /** The path of the file, relative to the root. The file holds the cluster id in ASCII. */
  public static final String PATH = "_owner";

  private static final int MAX_BYTES = 256;

  private StoreOwner() {}

  /**
   * Returns the id of the owning cluster, or an empty string if the file does not exist.
   *
   * @throws IOException if the file cannot be read or is empty
   */
  public static String read(BlobStore store) throws IOException {
    try (BlobInput in = store.open(PATH)) {
      byte[] bytes = new byte[(int) Math.min(MAX_BYTES, in.length())];
      in.readFully(0, bytes, 0, bytes.length);
      String owner = new String(bytes, StandardCharsets.US_ASCII);
      if (owner.isEmpty()) {
        throw new IOException(
            "the blob store's "
                + PATH
                + " is empty, so the cluster that owns the store is unknown");
      }
      return owner;
    } catch (NoSuchFileException e) {
      return "";
    }
  }
}
