package io.cairn.chaos.workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists and measures the files of a transactional file sink, even while the sink is writing. */
public final class SinkFiles {
  private static final String COMMITTED = "committed";

  private SinkFiles() {}

  static Path committedDirectory(Path output) {
    return output.resolve(COMMITTED);
  }

  /** Returns the committed files in a sink's output directory. */
  static List<Path> committed(Path output) throws IOException {
    return finishedFiles(committedDirectory(output));
  }

  /**
   * Returns the finished files of a directory in sorted order. A file whose name begins with a dot
   * is still being written, and is left out. A missing directory counts as empty.
   */
  public static List<Path> finishedFiles(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
          .filter(Files::isRegularFile)
          .sorted()
          .toList();
    }
  }

  /** Returns the total size of the committed files in bytes. */
  static long bytes(Path output) {
    return bytesIn(committedDirectory(output));
  }

  /**
   * Returns the total size of a directory's finished files in bytes, or 0 if the directory is
   * missing.
   */
  static long bytesIn(Path directory) {
    try {
      long sum = 0;
      for (Path file : finishedFiles(directory)) {
        sum += Files.size(file);
      }
      return sum;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
