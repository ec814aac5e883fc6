package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.disk.SmallDisk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives each process its own {@link SmallDisk}. A shutdown hook unmounts the disks when the harness
 * exits.
 */
final class ProcessDisks implements AutoCloseable {
  /**
   * A disk has room for several hours of Raft log. It also has room for the old Raft directories
   * that a coordinator leaves behind when it is rebuilt from the others.
   */
  private static final int MEGABYTES = 512;

  private final Path directory;
  private final Map<String, SmallDisk> disks = new ConcurrentHashMap<>();

  private ProcessDisks(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates an empty set of disks.
   *
   * @param directory the directory for the disk images
   */
  static ProcessDisks below(Path directory) {
    ProcessDisks disks = new ProcessDisks(directory);
    Runtime.getRuntime().addShutdownHook(new Thread(disks::closeAtEnd, "disks-close"));
    return disks;
  }

  /**
   * Creates and mounts the disk of a process.
   *
   * @throws IllegalArgumentException if that fails, for example because no loop device is free
   */
  void make(String process) throws IOException {
    try {
      disks.put(process, SmallDisk.create(directory.resolve(process), MEGABYTES));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while creating the disk for " + process);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot create the disk for " + process + ": " + String.valueOf(e.getMessage()).strip(),
          e);
    }
  }

  Optional<SmallDisk> of(String process) {
    return Optional.ofNullable(disks.get(process));
  }

  private void closeAtEnd() {
    try {
      close();
    } catch (IOException e) {
      System.err.println("chaos: a disk below " + directory + " is still mounted: " + e);
    }
  }

  @Override
  public void close() throws IOException {
    for (SmallDisk disk : disks.values()) {
      disk.close();
    }
  }
}
