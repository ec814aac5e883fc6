package io.cairn.process.security;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Creates the data directory of a process, which holds state that other users must not read. */
public final class PrivateDirectory {
  private static final String MODE = "unix:mode";
  private static final int OTHERS = 0b111;

  private PrivateDirectory() {}

  /**
   * Creates a directory if necessary. If it is empty, closes it to users outside its group. A
   * directory with content, or one of another owner, keeps the permissions that it was given.
   */
  public static void create(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries.findAny().isPresent()) {
        return;
      }
    }
    // The POSIX view of the permissions would clear the bit with which files inherit the group.
    int mode = (Integer) Files.getAttribute(directory, MODE);
    try {
      Files.setAttribute(directory, MODE, mode & ~OTHERS);
    } catch (FileSystemException e) {
      LoggerFactory.getLogger(PrivateDirectory.class)
          .info("{} keeps its permissions: {}", directory, e.getReason());
    }
  }
}
