package io.cairn.agent.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.agent.snapshot.JobPaths;
import io.cairn.protocol.v1.Library;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A blob store in memory with jars that hold small texts. */
public final class StoredJars {
  public final InMemoryBlobStore blobs = new InMemoryBlobStore();

  /** Stores a job's jar with these files, and returns its hash. */
  public String jar(Map<String, String> files) throws Exception {
    byte[] jar = bytesOf(files);
    write(JobPaths.jar(hashOf(jar)), jar);
    return hashOf(jar);
  }

  /** Stores a library with these files. */
  public Library library(String name, Map<String, String> files) throws Exception {
    return library(name, bytesOf(files));
  }

  /** Stores a library with one class. */
  public Library libraryOf(Class<?> one) throws Exception {
    String path = one.getName().replace('.', '/') + ".class";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JarOutputStream jar = new JarOutputStream(bytes);
        InputStream code = one.getResourceAsStream("/" + path)) {
      jar.putNextEntry(new JarEntry(path));
      code.transferTo(jar);
    }
    return library(one.getSimpleName() + ".jar", bytes.toByteArray());
  }

  private Library library(String name, byte[] jar) throws Exception {
    Library library =
        Library.newBuilder().setSha256(hashOf(jar)).setGeneration(3).setName(name).build();
    write(JobPaths.library(library), jar);
    return library;
  }

  private void write(String path, byte[] content) throws IOException {
    try (BlobOutput out = blobs.create(path)) {
      out.write(content);
    }
  }

  private static String hashOf(byte[] content) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  private static byte[] bytesOf(Map<String, String> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JarOutputStream jar = new JarOutputStream(bytes)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        jar.putNextEntry(new JarEntry(file.getKey()));
        jar.write(file.getValue().getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }
}
