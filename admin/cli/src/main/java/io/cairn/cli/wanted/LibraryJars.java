package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.LibraryRef;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The libraries of a submission, as files on this machine. A library is a jar that follows the
 * job's own jar on its class path. The cluster stores each library once, so a submission uploads
 * only those that the cluster lacks.
 */
public final class LibraryJars {
  /** The files by their SHA-256, in the order of the class path. */
  private final Map<String, Path> files;

  private LibraryJars(Map<String, Path> files) {
    this.files = files;
  }

  /**
   * Returns the jars that the user named. A directory stands for the files in it whose names end
   * with {@code .jar}, in the order of their names. Its subdirectories are not searched.
   *
   * @throws IOException if a path does not exist, or a directory has no jar
   */
  public static List<Path> expand(List<Path> filesOrDirectories) throws IOException {
    List<Path> jars = new ArrayList<>();
    for (Path typed : filesOrDirectories) {
      if (Files.isDirectory(typed)) {
        jars.addAll(jarsIn(typed));
      } else if (Files.isRegularFile(typed)) {
        jars.add(typed);
      } else {
        throw new NoSuchFileException(typed + ": there is no such library or directory");
      }
    }
    return jars;
  }

  private static List<Path> jarsIn(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      List<Path> jars =
          all.filter(file -> file.toString().endsWith(".jar") && Files.isRegularFile(file))
              .sorted()
              .toList();
      if (jars.isEmpty()) {
        throw new NoSuchFileException(directory + ": there is no jar in this directory");
      }
      return jars;
    }
  }

  /**
   * Reads the jars to compute their hashes. Of several files with the same content only the first
   * is kept, because a class loader would never look into the others.
   *
   * @throws IOException if a file cannot be read or is not a jar
   */
  static LibraryJars read(List<Path> jars) throws IOException {
    Map<String, Path> files = new LinkedHashMap<>();
    for (Path jar : jars) {
      if (!Files.isRegularFile(jar)) {
        throw new NoSuchFileException(jar + ": there is no such library");
      }
      try {
        new ZipFile(jar.toFile()).close();
      } catch (ZipException e) {
        throw new IOException("the library " + jar + " is not a jar: " + e.getMessage(), e);
      }
      files.putIfAbsent(sha256(jar), jar);
    }
    return new LibraryJars(files);
  }

  /** Returns the libraries as a request names them. */
  List<LibraryRef> refs() {
    List<LibraryRef> refs = new ArrayList<>();
    files.forEach(
        (sha256, file) -> refs.add(new LibraryRef(sha256, String.valueOf(file.getFileName()))));
    return refs;
  }

  /**
   * Uploads the libraries that the cluster lacks.
   *
   * @throws AdminException if the cluster does not support libraries yet, or refuses one
   */
  void uploadMissing(AdminClient client) throws IOException, InterruptedException {
    for (String missing : client.missingLibraries(refs())) {
      Path file = files.get(missing);
      if (file != null && !client.uploadLibrary(file).sha256().equals(missing)) {
        throw new IOException("the library " + file + " has changed during the submission");
      }
    }
  }

  /** Returns the SHA-256 of a file, in lower case. */
  public static String sha256(Path file) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
