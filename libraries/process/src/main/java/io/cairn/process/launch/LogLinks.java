package io.cairn.process.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test read the logs of child processes even after the directories of those processes have
 * been deleted. The test chooses a separate directory. For each log, this class creates a hard link
 * named {@code PID-NAME} in that directory. The directory's path is passed to child processes in an
 * environment variable, so the logs of their own children are linked too.
 *
 * <p>Outside tests, no directory is set and this class does nothing. This class is thread-safe.
 */
public final class LogLinks {
  private static final String VARIABLE = "CAIRN_TEST_LOG_LINKS";

  private static final long NO_PROCESS = 0;

  private static volatile @Nullable String directory = System.getenv(VARIABLE);

  private LogLinks() {}

  /** Sets the directory in which links are created from now on. It must already exist. */
  public static void collectIn(Path links) {
    directory = links.toAbsolutePath().toString();
  }

  /** Returns whether the process that writes the linked log is still running. */
  public static boolean writerAlive(Path link) {
    long pid = Long.parseLong(parts(link)[0]);
    return pid != NO_PROCESS && ProcessHandle.of(pid).isPresent();
  }

  /** Returns the name of the process that writes the linked log. */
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
        // Fall back to a symbolic link, which works only as long as the log file exists.
        Files.createSymbolicLink(link, log.toAbsolutePath());
      }
    } catch (IOException e) {
      System.err.println("the log of " + name + " will not be kept if the test fails: " + e);
    }
  }
}
