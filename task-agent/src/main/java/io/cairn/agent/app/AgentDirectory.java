package io.cairn.agent.app;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.Directories;
import io.cairn.process.ExitCode;
import io.cairn.process.history.HistoryWriter;
import io.cairn.process.security.PrivateDirectory;
import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * snapshots/      local snapshots and their receipt
 * work/           the state of running tasks, which is deleted at the next start
 * </pre>
 *
 * <p>A cleaner of temporary files may delete any of these while the agent runs. This class then
 * makes the lock and the identity again. Whoever writes one of the others makes it again, with its
 * directory.
 */
final class AgentDirectory implements AutoCloseable {

  private static final long LOOK_MILLIS = 1_000;
  private static final Logger log = LoggerFactory.getLogger(AgentDirectory.class);

  private final Path root;

  /** The locked file. It is null once this object is closed. */
  private volatile @Nullable FileChannel channel;

  /** Tells the locked file from another one of the same name. Only one thread at a time uses it. */
  private @Nullable Object lockedKey;

  /** Says that another process has the lock. */
  private static final class InUseException extends IOException {
    private static final long serialVersionUID = 1;

    InUseException(Path root) {
      super(
          root
              + " is in use by another agent process; stop that process, or use a different"
              + " directory");
    }
  }

  private AgentDirectory(Path root) {
    this.root = root;
  }

  /**
   * Creates the directory if needed, locks it, and deletes the working state of an earlier process.
   *
   * @throws IOException if another process has locked the directory, or if it cannot be written
   */
  static AgentDirectory take(Path root) throws IOException {
    AgentDirectory directory = new AgentDirectory(root);
    directory.channel = directory.lock();
    try {
      Directories.delete(directory.work());
      Files.createDirectories(directory.work());
      return directory;
    } catch (IOException e) {
      directory.close();
      throw e;
    }
  }

  private FileChannel lock() throws IOException {
    PrivateDirectory.create(root);
    FileChannel opened =
        FileChannel.open(lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (opened.tryLock() != null) {
        lockedKey = lockKey();
        return opened;
      }
    } catch (OverlappingFileLockException e) {
      // Another agent in this same process has the lock. Report it below, like a lock that another
      // process holds.
    } catch (IOException e) {
      opened.close();
      throw e;
    }
    opened.close();
    throw new InUseException(root);
  }

  private Object lockKey() throws IOException {
    Object key = Files.readAttributes(lockFile(), BasicFileAttributes.class).fileKey();
    return key == null ? root : key; // Some file systems have no keys.
  }

  /**
   * Starts to look for deleted files, on a thread of its own because the disk may hang.
   *
   * @param ends is told if another process has taken the directory while it had no lock
   */
  Repeated.Running watch(KnownCluster cluster, Consumer<AgentEnd> ends) {
    return new Repeated("watch the data directory", () -> repair(cluster, ends))
        .start("directory-watch", LOOK_MILLIS, LOOK_MILLIS);
  }

  /** Makes the lock and the identity again if they are gone. */
  void repair(KnownCluster cluster, Consumer<AgentEnd> ends) {
    try {
      if (channel != null && !(Files.exists(lockFile()) && lockKey().equals(lockedKey))) {
        replaceLock(lock());
        log.warn(
            "files in {} have been deleted, so tasks may restart from the blob store; exempt this"
                + " directory from cleaning, or choose another dataDir",
            root);
      }
      if (channel != null && !cluster.clusterId().isEmpty() && Files.notExists(identity())) {
        cluster.store();
      }
    } catch (InUseException e) {
      ends.accept(
          new AgentEnd(ExitCode.USAGE, "its lock file has been deleted, and " + e.getMessage()));
    } catch (IOException e) {
      log.debug("cannot repair {}: {}", root, e.toString()); // The probe reports a failing disk.
    }
  }

  private synchronized void replaceLock(FileChannel next) throws IOException {
    FileChannel old = channel;
    if (old == null) {
      next.close();
    } else {
      channel = next;
      old.close();
    }
  }

  private Path lockFile() {
    return root.resolve("lock");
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
  public synchronized void close() throws IOException {
    FileChannel locked = channel;
    channel = null;
    if (locked != null) {
      locked.close();
    }
  }
}
