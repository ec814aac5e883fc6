package io.cairn.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterTlsTest {
  @TempDir private Path directory;

  @Test
  void aKeyOfALocalClusterCanBeReadByItsOwnerOnly() throws IOException {
    ClusterTls tls = ClusterTls.create(directory.resolve("tls"));
    String section = tls.section("coordinator", "c1");
    Path key = directory.resolve("tls/c1.key");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
    assertTrue(section.contains(key.toString()), section);
    assertTrue(section.contains(directory.resolve("tls/c1.pem").toString()), section);
  }
}
