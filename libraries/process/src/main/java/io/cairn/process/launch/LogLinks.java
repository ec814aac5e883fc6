package io.cairn.process.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test read the logs of processes after their directories have been removed. Once a
 * directory is named, each log gets a hard link {@code PID-NAME} in it. The directory is handed
 * down in the environment, so the processes that a child starts in turn are covered too. Outside
 * tests no directory is named, and nothing happens. Thread-safe.
 */
public final class LogLinks {
  private static final String VARIABLE = "CAIRN_TEST_LOG_LINKS";

  private static final long NO_PROCESS = 0;

  private static volatile @Nullable String directory = System.getenv(VARIABLE);

  private LogLinks() {}

  /** From now on, links are made in this directory, which exists. */
  public static void collectIn(Path links) {
    directory = links.toAbsolutePath().toString();
  }

  /** Whether the process that writes the log behind a link still runs. */
  public static boolean writerAlive(Path link) {
    long pid = Long.parseLong(parts(link)[0]);
    return pid != NO_PROCESS && ProcessHandle.of(pid).isPresent();
  }

  /** The name of the process that writes the log behind a link. */
  public static String name(Path link) {
    return parts(link)[1];
  }

  private static String[] parts(Path link) {
    return String.valueOf(link.getFileName()).split("-", 2);
  }

  /** Adds the log of something that was not started by {@link Launch}, such as a container. */
  public static void addText(String name, String log) throws IOException {
    String links = directory;
    if (links != null) {
      Files.writeString(
          Path.of(links, NO_PROCESS + "-" + name),
          log,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  static void handDown(Map<String, String> environment) {
    String links = directory;
    if (links != null) {
      environment.put(VARIABLE, links);
    }
  }

  static void add(long pid, String name, Path log) {
    String links = directory;
    if (links == null || !Files.isRegularFile(log)) {
      return;
    }
    Path link = Path.of(links, pid + "-" + name);
    try {
      try {
        Files.createLink(link, log);
      } catch (IOException otherFileSystem) {
        Files.createSymbolicLink(link, log.toAbsolutePath()); // It serves while the log exists.
      }
    } catch (IOException e) {
      System.err.println("the log of " + name + " will not be kept if the test fails: " + e);
    }
  }
}
