package io.cairn.cli.wanted;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds job files in the subdirectories of a {@link JobList}. The list does not read them, so
 * {@code --prune} would stop their jobs. Hidden directories do not count: Kubernetes keeps a second
 * copy of each file of a ConfigMap in one.
 */
public final class IgnoredJobFiles {
  /** Every job file has one of these keys. */
  private static final List<String> KEYS = List.of("jar", "sql");

  /** No job file is larger. */
  private static final int MAX_BYTES = 1 << 20;

  private IgnoredJobFiles() {}

  /**
   * Checks that these files and directories include every job file below them.
   *
   * @throws CliException if they do not, or if that cannot be found out
   */
  public static void refuse(List<Path> named) {
    try {
      Set<Path> seen = new HashSet<>();
      for (Path path : named) {
        for (Path file : JobList.filesOf(path)) {
          if (Files.exists(file)) {
            seen.add(file.toRealPath());
          }
        }
      }
      Deque<Path> open = new ArrayDeque<>(named);
      while (!open.isEmpty()) {
        Path path = open.remove();
        if (Files.isDirectory(path)) {
          if (seen.add(path.toRealPath())) { // Links may form a cycle.
            open.addAll(visibleEntries(path));
          }
        } else if (isJobFile(path) && !seen.contains(path.toRealPath())) {
          throw new CliException(
              ExitCode.USAGE,
              "%s is in a subdirectory, which --prune would ignore; add '-f %s'"
                  .formatted(path, path.getParent()));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new CliException(
          ExitCode.USAGE,
          "--prune cannot search the subdirectories for job files ("
              + e
              + "); name each file with -f",
          e);
    }
  }

  private static List<Path> visibleEntries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(entry -> !String.valueOf(entry.getFileName()).matches("\\..*|lost\\+found"))
          .sorted()
          .toList();
    }
  }

  /** A job file that was moved may no longer find its jar, so only its keys are looked at. */
  private static boolean isJobFile(Path file) throws IOException {
    if (!JobList.isYaml(file) || !Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
      return false;
    }
    try {
      return KEYS.stream().anyMatch(ConfigFile.read(file)::has);
    } catch (ConfigException mistake) {
      String text = "\n" + Files.readString(file, StandardCharsets.ISO_8859_1);
      return KEYS.stream().anyMatch(key -> text.contains("\n" + key + ":"));
    }
  }
}
