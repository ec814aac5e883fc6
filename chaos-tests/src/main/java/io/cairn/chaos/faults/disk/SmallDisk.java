package io.cairn.chaos.faults.disk;

import io.cairn.chaos.faults.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * A small file system on a loop device, which can be filled up or made to fail. A failed disk
 * behaves as if it had been pulled out: every read and write returns an error, and unsynced data is
 * lost.
 *
 * <p>This class needs root, loop devices and xfsprogs; {@link #missing} checks for them. It is not
 * thread-safe.
 */
public final class SmallDisk implements AutoCloseable {
  private static final int FILL_BYTES = 64 * 1024;
  private static final String BALLAST = "ballast";

  private final Path image;
  private final Path mount;
  private boolean mounted;

  private SmallDisk(Path image, Path mount) {
    this.image = image;
    this.mount = mount;
  }

  /** Returns why this machine cannot provide such a disk, or empty if it can. */
  public static Optional<String> missing() throws InterruptedException {
    if (!System.getProperty("user.name").equals("root")) {
      return Optional.of("only root may mount a file system");
    }
    for (String command : new String[] {"mkfs.ext4", "mount", "umount", "xfs_io"}) {
      if (!Shell.has(command)) {
        return Optional.of("the command " + command + " is missing");
      }
    }
    try {
      Shell.run("losetup", "--find");
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("there is no loop device: " + e.getMessage());
    }
  }

  /** Creates a disk of the given size in MiB, and mounts it below {@code directory}. */
  public static SmallDisk create(Path directory, int megabytes)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    SmallDisk disk = new SmallDisk(directory.resolve("image"), directory.resolve("mount"));
    try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
      file.setLength(megabytes * 1024L * 1024L);
    }
    Shell.run("mkfs.ext4", "-q", disk.image.toString());
    Files.createDirectories(disk.mount);
    disk.mount();
    return disk;
  }

  /** Returns the mount point. */
  public Path path() {
    return mount;
  }

  private void mount() throws IOException, InterruptedException {
    Shell.run("mount", "-o", "loop", image.toString(), mount.toString());
    mounted = true;
  }

  /** Fills all free space with a ballast file, and returns that file's size in bytes. */
  public long fill() throws IOException {
    Path ballast = mount.resolve(BALLAST);
    byte[] block = new byte[FILL_BYTES];
    for (int size = FILL_BYTES; size > 0; size /= 2) {
      try (OutputStream out =
          Files.newOutputStream(
              ballast,
              java.nio.file.StandardOpenOption.CREATE,
              java.nio.file.StandardOpenOption.APPEND)) {
        while (true) {
          out.write(block, 0, size);
        }
      } catch (IOException full) {
        // Fill the remaining space with smaller writes.
      }
    }
    return Files.size(ballast);
  }

  /** Frees the space that {@link #fill} has taken. */
  public void free() throws IOException {
    Files.deleteIfExists(mount.resolve(BALLAST));
  }

  /** Syncs the file system, so that everything written so far survives {@link #fail}. */
  public void sync() throws IOException, InterruptedException {
    Shell.run("sync", "-f", mount.toString());
  }

  /** Shuts the file system down without flushing its journal. Every later read and write fails. */
  public void fail() throws IOException, InterruptedException {
    Shell.run("xfs_io", "-x", "-c", "shutdown", mount.toString());
  }

  /** Makes the file system refuse all writes, even to open files, as it does after a disk error. */
  public void makeReadOnly() throws IOException, InterruptedException {
    Shell.run("mount", "-o", "remount,abort,errors=remount-ro", mount.toString());
  }

  /** Returns whether the creation of a file fails. */
  public boolean refusesWrites() {
    try {
      Files.delete(Files.createTempFile(mount, "probe", ""));
      return false;
    } catch (IOException refused) {
      return true;
    }
  }

  /**
   * Remounts the disk after {@link #fail} or {@link #makeReadOnly}. Synced data is preserved, and
   * other data may be lost. No process may have a file open on the disk.
   */
  public void recover() throws IOException, InterruptedException {
    unmount();
    if (!Shell.run("losetup", "--associated", image.toString()).isBlank()) {
      replaceImageWithCopy();
    }
    mount();
  }

  /**
   * Detaches this disk from a failed file system that is still mounted elsewhere. A mount namespace
   * that any program has created in the meantime holds its own copy of the mount. Mounting the same
   * image again would return that file system, which still fails.
   */
  private void replaceImageWithCopy() throws IOException, InterruptedException {
    Path copy = image.resolveSibling("image.copy");
    Shell.run("cp", "--sparse=always", image.toString(), copy.toString());
    Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
  }

  private void unmount() throws IOException, InterruptedException {
    Shell.run("umount", mount.toString());
    mounted = false;
  }

  /**
   * Unmounts the disk. If files on it are still open, the unmount completes when they are closed.
   */
  @Override
  public void close() throws IOException {
    if (mounted) {
      try {
        Shell.run("umount", "--lazy", mount.toString());
        mounted = false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted; " + mount + " is still mounted", e);
      }
    }
  }
}
