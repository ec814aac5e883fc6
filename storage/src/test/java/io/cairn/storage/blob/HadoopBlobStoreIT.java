package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(MiniHdfs.Shared.class)
@Tag("slow")
class HadoopBlobStoreIT extends BlobStoreContract {

  private static MiniHdfs hdfs;
  private static BlobStore store;

  @BeforeAll
  static void open(MiniHdfs shared) throws IOException {
    hdfs = shared;
    store = BlobStores.open(hdfs.uri("/cairn"), Map.of("dfs.blocksize", "65536"));
  }

  @AfterAll
  static void close() throws IOException {
    store.close();
  }

  @Override
  BlobStore store() {
    return store;
  }

  @Test
  void aFileOfManyBlocksIsWrittenAndCounted() throws IOException {
    byte[] content = new byte[1 << 20];
    try (BlobOutput out = store.create("many-blocks")) {
      out.write(content);
    }
    assertEquals(
        content.length,
        store.list("").stream()
            .filter(info -> info.path().equals("many-blocks"))
            .findAny()
            .orElseThrow()
            .length());
  }

  @ParameterizedTest
  @CsvSource({"false, , 644", "true, , 640", "true, 002, 664"})
  void onlyAPrivateStoreClosesItsFilesUnlessAUmaskIsChosen(boolean closed, String umask, int mode)
      throws IOException {
    URI root = hdfs.uri("/mode-" + mode);
    Map<String, String> settings =
        umask == null ? Map.of() : Map.of("fs.permissions.umask-mode", umask);
    try (BlobStore opened =
            closed ? BlobStores.openPrivate(root, settings) : BlobStores.open(root, settings);
        FileSystem files = FileSystem.newInstance(root, new Configuration())) {
      opened.create("jobs/a").close();
      assertEquals(mode, files.getFileStatus(new Path(root + "/jobs/a")).getPermission().toOctal());
      assertEquals(
          mode + (closed && umask == null ? 110 : 111),
          files.getFileStatus(new Path(root + "/jobs")).getPermission().toOctal());
    }
  }

  @Test
  void aThreadWhoseContextClassLoaderKnowsNoHadoopCanUseIt() throws IOException {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try (BlobStore opened = BlobStores.open(hdfs.uri("/foreign-loader"), Map.of())) {
      opened.create("a").close();
      assertTrue(opened.exists("a"));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Test
  void twoStoresOfOneProcessCloseIndependently() throws IOException {
    BlobStore other = BlobStores.open(hdfs.uri("/cairn"), Map.of());
    other.close();
    try (BlobOutput out = store.create("after-close")) {
      out.write(1);
    }
    assertTrue(store.exists("after-close"));
  }

  /**
   * As when a leader is killed while it writes metadata: the next one must not wait for a lease.
   */
  @Test
  void aFileThatItsWriterLeftOpenIsThereAndCanBeReplaced() throws IOException {
    BlobStore killed = BlobStores.open(hdfs.uri("/cairn"), Map.of());
    BlobOutput leftOpen = killed.create("left-open");
    leftOpen.write(1);
    assertThrows(FileAlreadyExistsException.class, () -> store.create("left-open"));
    assertThrows(FileAlreadyExistsException.class, () -> killed.create("left-open"));
    assertTrue(store.delete("left-open"));
    try (BlobOutput out = store.create("left-open")) {
      out.write(new byte[] {1, 2});
    }
    try (BlobInput in = store.open("left-open")) {
      assertEquals(2, in.length());
    }
    killed.close();
  }
}
