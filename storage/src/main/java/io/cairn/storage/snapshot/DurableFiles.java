package io.cairn.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Writes local files so that they survive a crash. Each method states what it guarantees after a
 * power loss.
 */
public final class DurableFiles {

  private DurableFiles() {}

  /**
   * Creates or replaces a file atomically and durably. It writes and syncs a temporary file,
   * renames that file to the target, and syncs the directory.
   */
  public static void write(Path target, byte[] content) throws IOException {
    Path directory = target.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IllegalArgumentException("not a file: " + target);
    }
    Path temporary = directory.resolve(target.getFileName() + ".tmp");
    writeContent(temporary, content, true);
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(directory);
  }

  /**
   * Writes a file and syncs its content, but not its directory entry. The caller must call {@link
   * #syncDirectory} afterwards. This saves syncs when several files are written to a directory that
   * no reader uses yet.
   */
  public static void writeUnnamed(Path target, byte[] content) throws IOException {
    writeContent(target, content, true);
  }

  /**
   * Replaces a file atomically, without syncing it. This is safe if the process is killed. After a
   * power loss, the file may be old, new or damaged, so the reader must be able to detect damage.
   */
  public static void replace(Path target, byte[] content) throws IOException {
    Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
    writeContent(temporary, content, false);
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void writeContent(Path file, byte[] content, boolean durably) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      if (durably) {
        channel.force(true);
      }
    }
  }

  /** Makes the file names in a directory durable. */
  public static void syncDirectory(Path directory) throws IOException {
    sync(directory);
  }

  /** Makes the content of a file or of a directory durable, whoever has written it. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
