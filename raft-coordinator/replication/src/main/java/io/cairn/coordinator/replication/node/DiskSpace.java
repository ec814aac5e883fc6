package io.cairn.coordinator.replication.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Describes the free space on a directory's disk, for the error message about a failed write. */
final class DiskSpace {
  private static final long MEBIBYTE = 1 << 20;

  private DiskSpace() {}

  static String describe(Path directory) {
    try {
      return directory
          + " has "
          + Files.getFileStore(directory).getUsableSpace() / MEBIBYTE
          + " MiB free";
    } catch (IOException e) {
      return "the free space in " + directory + " is unknown: " + e.getMessage();
    }
  }
}
