package io.cairn.examples.flights.verdict;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The files in the sink's directory {@code committed}, on any file system. The caller supplies the
 * code that reads them, so that a check need not depend on Cairn's own classes.
 */
@FunctionalInterface
public interface OutputFiles {

  /**
   * Passes each file to the reader once, in any order. A missing directory has no files. Files
   * whose names begin with a dot are left out, because they are checksums of Hadoop's local file
   * system.
   */
  void forEach(Reader reader) throws IOException;

  /** Reads one file. */
  @FunctionalInterface
  interface Reader {
    /**
     * Reads a file.
     *
     * @param content the file's content, which the reader reads to its end and does not close
     */
    void read(String name, InputStream content) throws IOException;
  }

  /** Returns the files of a local directory. */
  static OutputFiles local(Path directory) {
    return reader -> {
      if (!Files.isDirectory(directory)) {
        return;
      }
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : (Iterable<Path>) files.sorted()::iterator) {
          String name = String.valueOf(file.getFileName());
          if (!name.startsWith(".") && Files.isRegularFile(file)) {
            try (InputStream content = Files.newInputStream(file)) {
              reader.read(name, content);
            }
          }
        }
      }
    };
  }
}
