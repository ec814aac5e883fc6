package io.cairn.coordinator.replication;

import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.coordinator.replication.disk.Refusal;
import io.cairn.process.security.PrivateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An exclusive lock on a data directory. Two replicas that used the same log would destroy it. The
 * kernel releases the lock when the process ends for any reason.
 */
public final class DirectoryLock implements AutoCloseable {
  private static final String FILE = "LOCK";

  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Locks a directory, and creates it first if necessary.
   *
   * @throws ReplicaStartException if another process holds the lock or the directory is not
   *     writable
   */
  public static DirectoryLock take(Path directory) throws ReplicaStartException {
    FileChannel channel;
    try {
      PrivateDirectory.create(directory);
      channel =
          FileChannel.open(
              directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new ReplicaStartException(
          Reason.OTHER, directory + " cannot be written: " + Refusal.cause(e), e);
    }
    DirectoryLock lock = new DirectoryLock(channel);
    try {
      if (channel.tryLock() != null) {
        return lock; // The lock is held until the channel is closed.
      }
    } catch (OverlappingFileLockException e) {
      // Another replica in this same process holds the lock.
    } catch (IOException e) {
      lock.close();
      throw new ReplicaStartException(
          Reason.OTHER, directory + " cannot be locked: " + Refusal.cause(e), e);
    }
    lock.close();
    throw new ReplicaStartException(
        Reason.DIRECTORY_IN_USE,
        directory + " is in use by another process; stop that one, or name another directory");
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
