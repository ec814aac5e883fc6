package io.cairn.cli.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Looks how long nothing new is committed in a directory. Of one thread. */
final class Commits {
  private final Path directory;
  private long seen;
  private long sinceMillis;
  private long longestMillis;

  Commits(Path directory) {
    this.directory = directory;
  }

  /**
   * To be called every now and then.
   *
   * @param checkpoint the newest that is complete, or 0; it stands for output that is in no files
   */
  void look(long nowMillis, long checkpoint) {
    long now = Files.exists(directory.resolveSibling("")) ? files() : Math.max(seen, checkpoint);
    if (now != seen) {
      seen = now;
      sinceMillis = nowMillis;
    }
    longestMillis = Math.max(longestMillis, nowMillis - sinceMillis);
  }

  private long files() {
    if (!Files.isDirectory(directory)) {
      return 0;
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.count();
    } catch (IOException | UncheckedIOException e) {
      return seen; // it is being made
    }
  }

  long longestMillis() {
    return longestMillis;
  }
}
