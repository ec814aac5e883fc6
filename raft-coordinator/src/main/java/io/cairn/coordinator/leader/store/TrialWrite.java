package io.cairn.coordinator.leader.store;

import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.util.UUID;

/** Tests whether the blob store takes a write, which a successful read does not show. */
public final class TrialWrite {
  private TrialWrite() {}

  /**
   * Writes and deletes a file of one byte. It lies among the unfinished uploads of jars, where it
   * does no harm if it is left behind.
   */
  public static void to(BlobStore store) throws IOException {
    String path = "jars/uploading/" + UUID.randomUUID();
    try (BlobOutput out = store.create(path)) {
      out.write(new byte[1], 0, 1);
    }
    try {
      store.delete(path);
    } catch (IOException e) {
      // Checkpoints complete without deletions, and denied ones have an alarm of their own.
      if (!StoreTrouble.isDenial(e)) {
        throw e;
      }
    }
  }
}
