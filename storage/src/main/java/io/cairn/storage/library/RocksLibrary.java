package io.cairn.storage.library;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library, which must first be extracted from RocksDB's jar. This class is
 * thread-safe.
 *
 * <p>If the Cairn installation has a writable directory for generated files, the library is
 * extracted there once and reused. Otherwise, it is extracted to a temporary file, which this class
 * deletes right after loading the library. That is safe, because the operating system keeps the
 * loaded code mapped in memory. RocksDB's own loader would delete the file only at a normal JVM
 * exit, so every killed process would leave a copy behind.
 */
public final class RocksLibrary {
  /** The system property that names the directory for the installation's generated files. */
  public static final String INSTALLATION = "cairn.installation";

  /** RocksDB's own environment variable for the directory to which it extracts the library. */
  private static final String PLACE = "ROCKSDB_SHAREDLIB_DIR";

  private static boolean loaded;

  private RocksLibrary() {}

  /**
   * Loads the library unless it is already loaded. Call this before using any RocksDB class.
   *
   * @throws UncheckedIOException if the temporary directory is not writable
   */
  public static synchronized void load() {
    if (loaded) {
      return;
    }
    String installation = System.getProperty(INSTALLATION, "");
    if (System.getenv(PLACE) == null
        && !installation.isEmpty()
        && UnpackedLibrary.load(Path.of(installation))) {
      loaded = true;
      return;
    }
    if (System.getenv(PLACE) == null) {
      try {
        unpack(Files.createTempDirectory("cairn-rocksdb-"));
      } catch (IOException e) {
        throw new UncheckedIOException(
            "RocksDB's library cannot be unpacked; is there room in java.io.tmpdir, "
                + System.getProperty("java.io.tmpdir")
                + "?",
            e);
      }
    }
    RocksDB.loadLibrary();
    loaded = true;
  }

  private static void unpack(Path directory) throws IOException {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    } finally {
      try (DirectoryStream<Path> unpacked = Files.newDirectoryStream(directory)) {
        for (Path file : unpacked) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }
}
