package io.cairn.servers.junit;

import io.cairn.process.launch.LogLinks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Manages the directory in which {@link LogLinks} collects the logs of this JVM's child processes.
 * The directory holds a hard link to each log. Only the thread that runs the tests uses this class.
 */
final class LinkedLogs {
  private final Path directory;

  private LinkedLogs(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates the directory and starts collecting logs in it. It is placed next to the tests'
   * temporary directories, where the logs are written, because hard links work only within one file
   * system.
   */
  static LinkedLogs collect() {
    try {
      LinkedLogs logs = new LinkedLogs(Files.createTempDirectory("cairn-test-logs-"));
      LogLinks.collectIn(logs.directory);
      Runtime.getRuntime().addShutdownHook(new Thread(logs::remove, "test-logs-end"));
      return logs;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the links that currently exist. */
  List<Path> links() {
    return files(directory);
  }

  /**
   * Deletes the links to the logs of processes that have ended. The links in {@code except} are
   * kept.
   */
  void forgetEnded(List<Path> except) {
    for (Path link : links()) {
      if (!except.contains(link) && !LogLinks.writerAlive(link)) {
        delete(link);
      }
    }
  }

  /**
   * Copies all logs into the target directory, after deleting any files that it already contains. A
   * log that several processes have appended to is copied once. If different logs have the same
   * name, a number is added to the names of the later ones.
   *
   * @return the number of logs. If it is 0, the target directory is not created.
   */
  int copyTo(Path target) throws IOException {
    if (Files.isDirectory(target)) {
      files(target).forEach(LinkedLogs::delete);
    }
    Set<Object> copied = new HashSet<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Path link : links()) {
      try {
        if (copied.add(Files.readAttributes(link, BasicFileAttributes.class).fileKey())) {
          String name = LogLinks.name(link);
          int count = counts.merge(name, 1, Integer::sum);
          Files.createDirectories(target);
          Files.copy(link, target.resolve(name + (count == 1 ? "" : "-" + count) + ".log"));
        }
      } catch (NoSuchFileException removed) {
        System.out.println(
            "The log of "
                + LogLinks.name(link)
                + " is lost: it was on another file system and has been deleted.");
      }
    }
    return copied.size();
  }

  private void remove() {
    links().forEach(LinkedLogs::delete);
    delete(directory);
  }

  /**
   * Lists a directory with shorter names first. The name of a link starts with a process id, so
   * this puts the logs of processes with the same name in numeric order.
   */
  private static List<Path> files(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .sorted(
              Comparator.comparingInt((Path file) -> file.toString().length())
                  .thenComparing(Comparator.naturalOrder()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
