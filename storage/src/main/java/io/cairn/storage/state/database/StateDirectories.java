package io.cairn.storage.state.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows where RocksDB's files are in a store or a snapshot, and deletes such directories. */
public final class StateDirectories {
  /** The name of the subdirectory for RocksDB's files, both in a store and in a snapshot. */
  public static final String DATABASE = "db";

  private static final Logger LOG = LoggerFactory.getLogger(StateDirectories.class);

  private StateDirectories() {}

  public static Path database(Path directory) {
    return directory.resolve(DATABASE);
  }

  public static void deleteAll(Path directory) throws IOException {
    List<Path> all = new ArrayList<>();
    if (Files.exists(directory)) {
      try (Stream<Path> walk = Files.walk(directory)) {
        walk.forEach(all::add);
      }
    }
    for (int i = all.size() - 1; i >= 0; i--) {
      Files.delete(all.get(i));
    }
  }

  /** Tries to delete a file or a directory. What is left goes with the store's directory. */
  public static void tryToDelete(Path path) {
    try {
      deleteAll(path);
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("cannot delete {}: {}", path, e.toString());
    }
  }
}
