package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobStoresTest {
  @Test
  void aPrivateStoreIsClosedToOthersAndASinksStoreFollowsTheUmask(@TempDir Path directory)
      throws IOException {
    try (BlobStore state = BlobStores.openPrivate(directory.resolve("a/state").toUri(), Map.of());
        BlobStore output = BlobStores.open(directory.resolve("output").toUri(), Map.of())) {
      state.create("jobs/file").close();
      output.create("file").close();
    }
    for (String path : List.of("a/state", "a/state/jobs", "a/state/jobs/file")) {
      assertTrue(permissions(directory.resolve(path)).endsWith("---"), path);
    }
    Path usual = Files.createDirectory(directory.resolve("usual"));
    assertEquals(permissions(usual), permissions(directory.resolve("a")));
    assertEquals(permissions(usual), permissions(directory.resolve("output")));
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @ParameterizedTest
  @CsvSource({
    "s3://bucket/path, write s3a://",
    "webhdfs://host:9870/path, write hdfs://",
    "s3a://bucket, should be like",
    "/path, should be like",
    "hdfs://name_node:8020/path, does not accept this host name"
  })
  void anAddressThatCannotServeIsRefusedWithWhatToWrite(String root, String part) {
    String message = messageOf(IllegalArgumentException.class, () -> BlobStores.root(root));
    assertTrue(message.contains(root) && message.contains(part), message);
  }

  @ParameterizedTest
  @CsvSource({"gs://bucket/path", "abfs://container@account.dfs.core.windows.net/path"})
  void aStoreWhoseConnectorLacksSaysWhereToPutIt(String root) {
    String message =
        messageOf(IOException.class, () -> BlobStores.open(URI.create(root), Map.of()).close());
    assertTrue(message.contains("into the directory lib"), message);
  }

  /** As in containers that start together. */
  @Test
  void aHostThatIsNotKnownYetIsLookedUpAtEachUse() throws IOException {
    try (BlobStore store =
        BlobStores.open(URI.create("hdfs://not-there.invalid:8020/cairn"), Map.of())) {
      for (int i = 0; i < 2; i++) {
        String message = messageOf(IOException.class, () -> store.exists("a"));
        assertTrue(message.startsWith("the host not-there.invalid is not known here"), message);
      }
    }
  }

  @Test
  void whatAKilledProcessHasLeftOfItsUploadsIsDeleted(@TempDir Path dataDir) throws IOException {
    BlobStores.clearUploads(dataDir);
    Path left = Files.createDirectories(dataDir.resolve("uploads")).resolve("s3ablock-1.tmp");
    Files.writeString(left, "half");
    Path other = Files.writeString(dataDir.resolve("journal"), "whole");
    BlobStores.clearUploads(dataDir);
    assertTrue(Files.notExists(left));
    assertTrue(Files.exists(other));
  }

  @Test
  void theSettingsOfAProcessNameOnlyWhatItsConfigurationHas() {
    Map<String, String> settings =
        BlobStores.settings(
            Map.of("dfs.replication", "2"),
            key -> key.equals("kerberosPrincipal") ? "cairn" : "",
            key -> key.equals("kerberosKeytab") ? "/etc/cairn.keytab" : "",
            Path.of("/data"));
    assertEquals(
        Map.of(
            "dfs.replication", "2",
            "cairn.kerberos.principal", "cairn",
            "cairn.kerberos.keytab", "/etc/cairn.keytab",
            "cairn.scratch.dir", "/data/uploads"),
        settings);
  }

  private static String messageOf(Class<? extends Exception> type, Executable executable) {
    return String.valueOf(assertThrows(type, executable).getMessage());
  }
}
