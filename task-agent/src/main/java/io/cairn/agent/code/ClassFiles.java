package io.cairn.agent.code;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class files of one {@link JobClassLoader}. It keeps each jar open, because opening a
 * jar for every class would read its manifest and check its signatures again. This class is
 * thread-safe.
 */
final class ClassFiles implements AutoCloseable {
  /** The open jars by the text of their URLs. {@link URL#equals} would resolve host names. */
  private final Map<String, JarFile> jars = new HashMap<>();

  private boolean closed;

  /**
   * The content of a class file, and where it comes from.
   *
   * @param manifest the manifest of the class's jar, or null if there is none
   */
  @SuppressWarnings("ArrayRecordComponent") // The bytes are only handed on.
  record ClassFile(byte[] code, CodeSource source, @Nullable Manifest manifest) {}

  /** Reads the file that a class loader has found. */
  ClassFile read(URL file) throws IOException {
    URLConnection connection = file.openConnection();
    if (!(connection instanceof JarURLConnection inJar)) {
      try (InputStream in = connection.getInputStream()) {
        return new ClassFile(in.readAllBytes(), new CodeSource(file, (CodeSigner[]) null), null);
      }
    }
    JarFile jar = open(inJar.getJarFileURL());
    try {
      JarEntry entry = jar.getJarEntry(inJar.getEntryName());
      if (entry == null) {
        throw new FileNotFoundException(file.toString());
      }
      try (InputStream in = jar.getInputStream(entry)) {
        byte[] code = in.readAllBytes(); // The signers are known only after the entry was read.
        CodeSource source = new CodeSource(inJar.getJarFileURL(), entry.getCodeSigners());
        return new ClassFile(code, source, jar.getManifest());
      }
    } catch (IllegalStateException e) {
      throw new IOException("the job's class loader is closed", e);
    }
  }

  private synchronized JarFile open(URL location) throws IOException {
    if (closed) {
      throw new IOException("the job's class loader is closed");
    }
    JarFile jar = jars.get(location.toString());
    if (jar == null) {
      try {
        jar = new JarFile(new File(location.toURI()));
      } catch (URISyntaxException | IllegalArgumentException e) {
        throw new IOException(location + " is not a local file", e);
      }
      jars.put(location.toString(), jar);
    }
    return jar;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    for (JarFile jar : jars.values()) {
      jar.close();
    }
    jars.clear();
  }
}
