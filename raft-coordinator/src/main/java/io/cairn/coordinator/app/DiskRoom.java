package io.cairn.coordinator.app;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Tells whether the disk of a coordinator is full. This class is thread-safe. */
final class DiskRoom {
  /** With less free space than this, a start is not even tried. */
  private static final long NONE_BYTES = 1 << 20;

  /** With less free space than this, a failed write is put down to a lack of space. */
  private static final long LITTLE_BYTES = 16 << 20;

  /**
   * The space that a start needs. The Raft log preallocates about 75 MB, and gives that back when
   * it is closed. A replica that started with less would fail again at once.
   */
  static final long ROOM_BYTES = 128 << 20;

  private static final int MAX_CAUSES = 16;

  private final Path directory;

  /** Creates an instance for the disk that holds this directory, which need not exist yet. */
  DiskRoom(Path directory) {
    this.directory = directory;
  }

  /** Returns whether next to nothing is free. */
  boolean isExhausted() {
    return isBelow(NONE_BYTES);
  }

  /** Returns whether so little is free that a write may have failed for that reason. */
  boolean isNearlyFull() {
    return isBelow(LITTLE_BYTES);
  }

  /** Returns whether enough is free for a coordinator that has run out of space to start again. */
  boolean hasRoom() {
    return !isBelow(ROOM_BYTES);
  }

  /** Returns whether a failure says that there was no space. */
  static boolean isLackOfSpace(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      String message = String.valueOf(cause.getMessage());
      if (message.contains("No space left") || message.contains("Disk quota exceeded")) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /** Half of a small disk is always enough. A disk whose size is unknown does not count as full. */
  private boolean isBelow(long bytes) {
    Path existing = directory.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    try {
      FileStore disk = Files.getFileStore(existing);
      return disk.getUsableSpace() < Math.min(bytes, disk.getTotalSpace() / 2);
    } catch (IOException unknown) {
      return false;
    }
  }
}
