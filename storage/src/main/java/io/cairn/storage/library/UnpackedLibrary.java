package io.cairn.storage.library;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * An extracted copy of RocksDB's native library that all processes of a Cairn installation share.
 * Without this copy, each process would have to extract the library's 15 MB from RocksDB's jar at
 * every start. That would take a third of the start-up time of an agent, which is a process that
 * runs tasks.
 *
 * <p>The copy is kept in a directory whose name contains the library's checksum from the jar. A
 * copy of another version is therefore never used by mistake.
 */
final class UnpackedLibrary {
  private static final String PREFIX = "rocksdb-";

  /**
   * All users may read the library, because Cairn often runs under a different user than the one
   * who installed it.
   */
  private static final FileAttribute<?> READABLE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r--r--"));

  private final Path installation;
  private final URL inJar;
  private final JarEntry entry;

  private UnpackedLibrary(Path installation, URL inJar, JarEntry entry) {
    this.installation = installation;
    this.inJar = inJar;
    this.entry = entry;
  }

  /** Finds the library in RocksDB's jar. Returns empty if the library does not come from a jar. */
  private static Optional<UnpackedLibrary> in(Path installation) throws IOException {
    URL inJar =
        RocksDB.class.getClassLoader().getResource(Environment.getJniLibraryFileName("rocksdb"));
    return inJar != null && inJar.openConnection() instanceof JarURLConnection jar
        ? Optional.of(new UnpackedLibrary(installation, inJar, jar.getJarEntry()))
        : Optional.empty();
  }

  /**
   * Loads the library, after extracting it if necessary.
   *
   * @return false if the library cannot be extracted or loaded, for example because the directory
   *     belongs to another user
   */
  static boolean load(Path installation) {
    try {
      Optional<UnpackedLibrary> library = in(installation);
      if (library.isEmpty()) {
        return false;
      }
      RocksDB.loadLibrary(List.of(library.get().directory().toString()));
      return true;
    } catch (IOException | UnsatisfiedLinkError e) {
      // The caller falls back to RocksDB's loader, which reports any remaining problem.
      return false;
    }
  }

  private Path directory() throws IOException {
    Path directory = installation.resolve(PREFIX + Long.toHexString(entry.getCrc()));
    // RocksDB.loadLibrary looks for a different file name than the one in the jar.
    Path file = directory.resolve(Environment.getJniLibraryFileName("rocksdbjni"));
    if (!Files.exists(file) || Files.size(file) != entry.getSize()) {
      deleteOthersThan(directory);
      Files.createDirectories(directory);
      unpack(directory, file);
    }
    return directory.toAbsolutePath();
  }

  /**
   * Extracts the library and syncs it before giving it its final name. An incomplete library would
   * crash the process that loads it.
   */
  private void unpack(Path directory, Path file) throws IOException {
    Path temporary = Files.createTempFile(directory, "", ".part", READABLE);
    try (InputStream in = inJar.openStream();
        FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
      in.transferTo(Channels.newOutputStream(written));
      written.force(true);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Deletes the copies of other versions. Running processes are not affected, because they have
   * already mapped the library into memory.
   */
  private void deleteOthersThan(Path current) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(installation, PREFIX + "*")) {
      for (Path directory : all) {
        if (!directory.equals(current)) {
          delete(directory);
        }
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    }
    Files.deleteIfExists(directory);
  }
}
