package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.database.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Links the files of a {@link Changelog}'s snapshots. It keeps the database directories of
 * {@linkplain io.cairn.storage.state.value.SnapshotRecycler recycled} snapshots, and turns one into
 * that of a new snapshot by linking and deleting only the files that differ. The spare directories
 * are in the store's own directory, so they never outlive it. This class is thread-safe.
 */
final class SpareLinks {
  private static final Logger LOG = LoggerFactory.getLogger(SpareLinks.class);

  /** A snapshot is recycled at about the time at which another begins, so one may come late. */
  private static final int MAX_SPARES = 2;

  private final Path directory;

  // These fields are guarded by this object's lock.
  private final Deque<Spare> spares = new ArrayDeque<>();
  private long recycled;
  private boolean closed;

  private record Spare(Path directory, Set<SnapshotFile> files) {}

  /** Creates an instance that keeps its spares in an existing directory. */
  SpareLinks(Path directory) {
    this.directory = directory;
  }

  /**
   * Creates a snapshot's database directory.
   *
   * @param files each file, with the directory that has it. A part is linked as the whole file.
   */
  void link(Map<SnapshotFile, Path> files, Path snapshot) throws IOException {
    Path database = snapshot.resolve(StateDirectories.DATABASE);
    Spare spare = takeOldest();
    Set<SnapshotFile> present = spare == null ? Set.of() : spare.files();
    if (spare == null) {
      Files.createDirectory(database);
    } else {
      Files.move(spare.directory(), database, StandardCopyOption.ATOMIC_MOVE);
    }
    // The deletions come first, because the manifests of two materializations have the same name.
    for (SnapshotFile file : present) {
      if (!files.containsKey(file)) {
        Files.deleteIfExists(snapshot.resolve(file.name()));
      }
    }
    for (Map.Entry<SnapshotFile, Path> entry : files.entrySet()) {
      SnapshotFile file = entry.getKey();
      if (!present.contains(file)) {
        Files.createLink(snapshot.resolve(file.name()), entry.getValue().resolve(file.wholeName()));
      }
    }
  }

  /** The oldest spare goes first, so that no spare keeps replaced files for long. */
  private synchronized @Nullable Spare takeOldest() {
    return spares.poll();
  }

  /** Takes the database directory of a snapshot for which {@link #link} has got these files. */
  synchronized void takeBack(Set<SnapshotFile> files, Path snapshot) {
    if (closed || spares.size() == MAX_SPARES) {
      return;
    }
    Path spare = directory.resolve("spare-" + ++recycled);
    try {
      Files.move(
          snapshot.resolve(StateDirectories.DATABASE), spare, StandardCopyOption.ATOMIC_MOVE);
      spares.add(new Spare(spare, files));
    } catch (IOException e) {
      LOG.debug("the links of {} are not used again: {}", snapshot, e.toString());
    }
  }

  /** Takes no more directories. The caller deletes those that have been taken. */
  synchronized void close() {
    closed = true;
  }
}
