package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * The files that one store has written to fewer DataNodes than it has asked for. HDFS adds the
 * missing replicas of a closed file when DataNodes return, so the NameNode is asked from time to
 * time. This class is thread-safe.
 */
final class UnderReplicatedFiles {

  /** A cluster that always has too few DataNodes must not fill the heap. The oldest file goes. */
  private static final int MAX_FILES = 10_000;

  private static final int FILES_PER_LOOK = 200;
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Map<Path, HdfsWrite> open = new HashMap<>();

  /** The file that was looked at longest ago comes first. */
  private final Set<Path> closed = new LinkedHashSet<>();

  private long lookedNanos = System.nanoTime();

  synchronized void opened(Path file, HdfsWrite write) {
    open.put(file, write);
    closed.remove(file);
  }

  synchronized void closed(Path file, HdfsWrite write) {
    open.remove(file, write);
    if (write.lacksReplicas() && closed.add(file) && closed.size() > MAX_FILES) {
      closed.remove(closed.iterator().next());
    }
  }

  synchronized boolean contains(Path file) {
    HdfsWrite write = open.get(file);
    return write == null ? closed.contains(file) : write.lacksReplicas();
  }

  /** Returns the files to {@link #look} at now, which is usually none. */
  synchronized List<Path> due() {
    if (closed.isEmpty() || System.nanoTime() - lookedNanos < LOOK_NANOS) {
      return List.of();
    }
    lookedNanos = System.nanoTime();
    List<Path> due = closed.stream().limit(FILES_PER_LOOK).toList();
    due.forEach(closed::remove);
    closed.addAll(due);
    return due;
  }

  /** Forgets those of the files that have all their replicas by now, or are gone. */
  void look(FileSystem fileSystem, List<Path> files) throws IOException {
    for (Path file : files) {
      if (!lacksReplicas(fileSystem, file)) {
        synchronized (this) {
          closed.remove(file);
        }
      }
    }
  }

  private static boolean lacksReplicas(FileSystem fileSystem, Path file) throws IOException {
    try {
      FileStatus status = fileSystem.getFileStatus(file);
      for (BlockLocation block : fileSystem.getFileBlockLocations(file, 0, status.getLen())) {
        if (block.getHosts().length < status.getReplication()) {
          return true;
        }
      }
      return false;
    } catch (FileNotFoundException e) {
      return false;
    }
  }
}
