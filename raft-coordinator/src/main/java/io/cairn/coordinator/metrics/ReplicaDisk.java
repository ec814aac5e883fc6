package io.cairn.coordinator.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The disk space that a replica's log and newest snapshot use. Files that are deleted during the
 * scan are not counted. A scan takes a few milliseconds, and any thread may run it.
 *
 * @param logBytes the size of the Raft log
 * @param snapshotIndex the log index of the newest snapshot, or 0 if there is none
 * @param snapshotBytes the size of that snapshot's files
 * @param snapshotMillis when that snapshot was written, in milliseconds since 1970
 */
record ReplicaDisk(long logBytes, long snapshotIndex, long snapshotBytes, long snapshotMillis) {
  private static final String SNAPSHOT = "snapshot_";

  /** The value for an empty directory. */
  static final ReplicaDisk EMPTY = new ReplicaDisk(0, 0, 0, 0);

  /** Scans the directory of a replica. */
  static ReplicaDisk of(Path directory) {
    Path newest = null;
    long index = 0;
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory.resolve("snapshot"))) {
      for (Path each : all) {
        long at = indexOf(String.valueOf(each.getFileName()));
        if (at > index) {
          index = at;
          newest = each;
        }
      }
    } catch (IOException none) {
      // No snapshot exists, or the directory cannot be listed. Report no snapshot instead of
      // failing, because a metric must not disturb the replica.
    }
    long written = newest == null ? 0 : modifiedMillis(newest);
    return new ReplicaDisk(
        bytesBelow(directory.resolve("log")),
        written == 0 ? 0 : index,
        newest == null ? 0 : bytesBelow(newest),
        written);
  }

  private static long indexOf(String name) {
    try {
      return name.startsWith(SNAPSHOT) ? Long.parseLong(name.substring(SNAPSHOT.length())) : 0;
    } catch (NumberFormatException other) {
      return 0;
    }
  }

  private static long modifiedMillis(Path file) {
    try {
      return Files.getLastModifiedTime(file).toMillis();
    } catch (IOException gone) {
      return 0;
    }
  }

  /** Lists each directory itself, because {@link Files#walk} fails as a whole on a deleted file. */
  private static long bytesBelow(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(ReplicaDisk::bytesOf).sum();
    } catch (IOException | UncheckedIOException gone) {
      return 0;
    }
  }

  private static long bytesOf(Path file) {
    try {
      return Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
          ? bytesBelow(file)
          : Files.size(file);
    } catch (IOException gone) {
      return 0;
    }
  }
}
