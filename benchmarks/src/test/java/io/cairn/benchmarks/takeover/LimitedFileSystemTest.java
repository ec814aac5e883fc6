package io.cairn.benchmarks.takeover;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LimitedFileSystemTest {
  @TempDir Path directory;

  private BlobStore open() throws IOException {
    URI root = URI.create(LimitedFileSystem.uriOf(directory.resolve("store")));
    return BlobStores.open(root, LimitedFileSystem.settings(directory.resolve("bandwidth")));
  }

  private static void write(BlobStore store, String path, byte[] bytes) throws IOException {
    try (BlobOutput out = store.create(path)) {
      out.write(bytes, 0, bytes.length);
    }
  }

  @Test
  void everyByteOfAStoreIsCountedInTheSharedFile() throws IOException {
    StoreBandwidth bandwidth = StoreBandwidth.open(directory.resolve("bandwidth"));
    bandwidth.limit(50_000_000);
    byte[] bytes = new byte[3 * StoreBandwidth.CHUNK_BYTES + 5];
    new Random(1).nextBytes(bytes);
    byte[] read = new byte[bytes.length];
    try (BlobStore store = open()) {
      write(store, "a/one", bytes);
      try (BlobInput in = store.open("a/one")) {
        in.readFully(0, read, 0, read.length);
      }
    }
    assertArrayEquals(bytes, read);
    assertEquals(bytes.length, bandwidth.uploadedBytes());
    assertEquals(bytes.length, bandwidth.downloadedBytes());
  }

  @Test
  void filesArePublishedListedAndDeletedButNeverOverwritten() throws IOException {
    try (BlobStore store = open()) {
      write(store, "a/one", new byte[1]);
      write(store, "a/two", new byte[2]);
      store.publish("a/one", "b/one");
      assertThrows(FileAlreadyExistsException.class, () -> store.publish("a/two", "b/one"));
      assertThrows(FileAlreadyExistsException.class, () -> store.create("b/one"));
      assertThrows(NoSuchFileException.class, () -> store.open("a/one"));
      assertEquals(List.of(new BlobInfo("b/one", 1, false)), store.list("b"));
      assertTrue(store.deleteTree("a"));
      assertFalse(store.delete("a/two"));
      assertEquals(List.of(), store.list("a"));
    }
  }
}
