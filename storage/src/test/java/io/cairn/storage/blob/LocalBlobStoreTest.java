package io.cairn.storage.blob;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class LocalBlobStoreTest extends BlobStoreContract {

  @TempDir private Path root;

  @Override
  BlobStore store() throws IOException {
    return BlobStores.open(root.toUri(), Map.of());
  }

  @Test
  void filesThatOthersHaveNamedAreRead() throws IOException {
    for (String name : List.of("Flüge 100% (neu).csv", "a:b*?[1].csv", "a\\b", "\"x\"")) {
      Files.writeString(root.resolve(name), name);
      try (BlobStore store = new LocalBlobStore(root);
          BlobInput in = store.openForeign(name);
          InputStream bytes = in.stream(0)) {
        assertEquals(name, new String(bytes.readAllBytes(), UTF_8));
      }
    }
  }

  @Test
  void noFilesBesideTheWrittenOnesAreLeft() throws IOException {
    try (BlobOutput out = store().create("a")) {
      out.write(1);
    }
    store().publish("a", "b");
    try (Stream<Path> files = Files.list(root)) {
      assertEquals(List.of("b"), files.map(f -> f.getFileName().toString()).toList());
    }
  }

  @Test
  void aFileInPlaceOfADirectoryIsNotTakenForTheTarget() throws IOException {
    Files.createFile(root.resolve("jobs"));
    Files.createFile(root.resolve("upload"));
    BlobStore store = store();
    for (Executable call :
        List.<Executable>of(
            () -> store.create("jobs/1/a").close(),
            () -> store.publish("upload", "jobs/1/a"),
            () -> store.publishOnce("upload", "jobs/1/a"))) {
      assertEquals(
          root.resolve("jobs") + ": Not a directory",
          assertThrowsExactly(FileSystemException.class, call).getMessage());
    }
  }

  @Test
  void aRootThatIsNotAbsoluteIsRefused() {
    for (String root : List.of("relative", "file:relative", "hdfs:relative")) {
      assertThrows(
          IllegalArgumentException.class, () -> BlobStores.open(URI.create(root), Map.of()), root);
    }
  }

  @Test
  void onlyAForeignListingTellsAMissingDirectoryFromAnEmptyOne(@TempDir Path parent)
      throws IOException {
    try (BlobStore store = new LocalBlobStore(parent.resolve("mount"))) {
      assertEquals(List.of(), store.list(""));
      assertThrows(NoSuchFileException.class, () -> store.listForeign(""));
      Files.createDirectory(parent.resolve("mount"));
      assertEquals(List.of(), store.listForeign(""));
    }
  }

  @Test
  void theStreamsOfAForeignFileReadItAfterAnotherHasTakenItsName(@TempDir Path logs)
      throws IOException {
    Path file = Files.write(logs.resolve("app.log"), new byte[] {1, 2, 3});
    try (BlobStore store = new LocalBlobStore(logs);
        BlobInput opened = store.openForeign("app.log")) {
      Files.delete(file);
      Files.write(file, new byte[] {9, 9, 9});
      try (InputStream in = opened.stream(1)) {
        assertArrayEquals(new byte[] {2, 3}, in.readAllBytes());
      }
    }
  }
}
