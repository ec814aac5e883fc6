package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class JarUploadTest {
  private static final byte[] JAR = "a jar".getBytes(StandardCharsets.UTF_8);

  private final InMemoryBlobStore blobs = new InMemoryBlobStore();

  private String put() throws IOException {
    return JarUpload.put(blobs, new ByteArrayInputStream(JAR));
  }

  @Test
  void theSameJarIsStoredOnce() throws IOException {
    String sha256 = put();
    assertEquals(sha256, put());
    assertEquals(List.of("jars/" + sha256 + ".jar"), blobs.paths());
  }

  @Test
  void anUploadReplacesADamagedFile() throws IOException {
    String path = "jars/" + put() + ".jar";
    blobs.overwrite(path, new byte[JAR.length]);
    put();
    assertArrayEquals(JAR, blobs.read(path));
    assertEquals(List.of(path), blobs.paths());
  }
}
