package io.cairn.coordinator.replication.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A marker file that keeps a replica from voting, for others or for itself. The marker is created
 * when a replica starts with an empty directory. Such a replica may have lost its disk, and with it
 * the votes that it cast and the entries that it acknowledged. The marker is removed when the
 * replica bootstraps a new cluster or has caught up with the leader.
 *
 * <p>The marker is created before any other file of the replica, so a crash cannot leave those
 * files without it. This class is thread-safe.
 */
public final class RebuildMark {
  private final Path file;
  private volatile boolean here;

  /**
   * Creates the object that represents a replica's marker. It must be {@linkplain #load loaded}
   * before use.
   */
  public RebuildMark(ReplicaFiles files) {
    this.file = files.rebuildMark();
  }

  /** Checks whether the file exists. Call this after {@link ReplicaFiles#prepare}. */
  public void load() throws IOException {
    here = ReplicaFiles.exists(file);
  }

  /** Returns whether the marker exists. If it does, the replica must not vote. */
  public boolean isHere() {
    return here;
  }

  /** Durably removes the marker, which allows the replica to vote. */
  public synchronized void clear() throws IOException {
    if (here) {
      AtomicFiles.delete(file);
      here = false;
    }
  }
}
