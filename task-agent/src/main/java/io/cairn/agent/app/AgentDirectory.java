package io.cairn.agent.app;

import io.cairn.agent.snapshot.Directories;
import io.cairn.process.history.HistoryWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The agent's data directory. This process holds a lock on it until this object is closed.
 *
 * <pre>
 * lock            locked while a process uses the directory
 * identity        the cluster's id and the coordinators' addresses
 * copies/         copies of snapshots whose tasks run on other agents
 * history.jsonl   the event history
 * jars/           the jars of jobs and their libraries, by SHA-256
 * last-run        what tells the next process how this one has ended
 * snapshots/      local snapshots and their journal
 * work/           the state of running tasks, which is deleted at the next start
 * </pre>
 */
final class AgentDirectory implements AutoCloseable {

  private final Path root;
  private final FileChannel channel;
  private final FileLock lock;

  private AgentDirectory(Path root, FileChannel channel, FileLock lock) {
    this.root = root;
    this.channel = channel;
    this.lock = lock;
  }

  /**
   * Creates the directory if needed, locks it, and deletes the working state of an earlier process.
   *
   * @throws IOException if another process has locked the directory, or if it cannot be written
   */
  static AgentDirectory take(Path root) throws IOException {
    Files.createDirectories(root);
    FileChannel channel =
        FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        AgentDirectory directory = new AgentDirectory(root, channel, lock);
        Directories.delete(directory.work());
        Files.createDirectories(directory.work());
        Files.createDirectories(directory.jars());
        return directory;
      }
    } catch (OverlappingFileLockException e) {
      // Another agent in this same process has the lock. Report it below, like a lock that another
      // process holds.
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    channel.close();
    throw new IOException(
        root
            + " is in use by another agent process; stop that process, or use a different"
            + " directory");
  }

  Path identity() {
    return root.resolve("identity");
  }

  Path history() {
    return root.resolve(HistoryWriter.FILE_NAME);
  }

  Path lastRun() {
    return root.resolve("last-run");
  }

  Path jars() {
    return root.resolve("jars");
  }

  Path snapshots() {
    return root.resolve("snapshots");
  }

  Path copies() {
    return root.resolve("copies");
  }

  Path work() {
    return root.resolve("work");
  }

  /** Releases the lock, so that another process can use the directory. */
  @Override
  public void close() throws IOException {
    lock.close();
    channel.close();
  }
}
