package io.cairn.storage.state.rescale;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.snapshot.DurableFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the state of a new task from the state of the old tasks after a rescale. This class is
 * thread-safe, and its methods block.
 *
 * <p>Keyed state is normally moved as whole RocksDB files. If all key groups of the new task come
 * from one old task, the old task's database is moved to the new task. Range deletions then remove
 * the unwanted key groups. If the key groups come from several old tasks, the files of those tasks
 * are linked into a new database. The key ranges of different tasks' files do not overlap, because
 * every RocksDB key begins with its key group. If RocksDB still rejects the files, the key-value
 * pairs, or <i>rows</i>, are copied one by one instead.
 *
 * <p>The snapshot of a <i>small state</i> contains its rows directly instead of RocksDB files (see
 * {@link SmallRows}). Small states are combined in memory, without any database.
 */
public final class StateRescale {

  private static final Logger LOG = LoggerFactory.getLogger(StateRescale.class);

  /**
   * The maximum number of small states to combine in memory. Together they have at most 4 MiB of
   * rows.
   */
  private static final int MAX_SMALL_STATES = 256;

  private StateRescale() {}

  /**
   * Builds the state in the target directory. {@link io.cairn.storage.state.KeyedStateStore#open}
   * can then open that directory with the settings from the request. The directories of the old
   * tasks are modified, so they cannot be used afterwards.
   *
   * @throws IncompatibleStateException if the old tasks' states are incompatible with each other.
   *     It is also thrown if an operator state entry is not a list and differs between the old
   *     tasks.
   * @throws IllegalArgumentException if the old tasks do not cover each key group exactly once
   * @throws IOException if reading or writing fails. The target directory must then be discarded.
   */
  public static void assemble(RescaleRequest request) throws IOException {
    Optional<SmallRows> rows = smallRows(request);
    if (rows.isEmpty()) {
      assemble(request, FamilyMove::byImport);
      return;
    }
    createEmpty(request.target());
    DurableFiles.writeUnnamed(
        request.target().resolve(LocalSnapshot.TASK_STATE_FILE),
        OperatorStateRedistribution.of(request).seal(rows.get()));
  }

  /**
   * Returns the new task's rows, combined in memory. The result is empty unless every old task that
   * owned some of the new task's key groups has a small state.
   */
  private static Optional<SmallRows> smallRows(RescaleRequest request) throws IOException {
    List<StatePart> parts = overlapping(request);
    if (parts.isEmpty() || parts.size() > MAX_SMALL_STATES) {
      return Optional.empty();
    }
    List<SmallRows> all = new ArrayList<>();
    for (StatePart part : parts) {
      Optional<SmallRows> rows =
          InMemoryOperatorState.read(part.directory().resolve(LocalSnapshot.TASK_STATE_FILE))
              .rows();
      if (rows.isEmpty()) {
        return rows;
      }
      all.add(rows.get());
    }
    checkCoverage(parts, request.settings().range());
    return SmallRows.join(all, request.settings());
  }

  /** Returns the old tasks that owned any of the new task's key groups, in key group order. */
  private static List<StatePart> overlapping(RescaleRequest request) {
    return request.parts().stream()
        .filter(part -> KeyGroups.overlap(part.range(), request.settings().range()))
        .sorted(Comparator.comparingInt(part -> part.range().first()))
        .toList();
  }

  /**
   * Works like {@link #assemble(RescaleRequest)}, but always uses database files and moves them
   * with the given strategy.
   */
  static void assemble(RescaleRequest request, FamilyMove move) throws IOException {
    createEmpty(request.target());
    request.settings().resources().acquire();
    try {
      List<StatePart> keyed = keyedParts(request);
      if (keyed.size() == 1) {
        takeOver(keyed.get(0), request);
      } else if (!keyed.isEmpty()) {
        merge(keyed, request, move);
      }
      OperatorStateRedistribution.of(request)
          .write(request.target().resolve(LocalSnapshot.TASK_STATE_FILE));
    } finally {
      request.settings().resources().release();
    }
  }

  /** Returns the old tasks that have keyed state for the new task, in key group order. */
  private static List<StatePart> keyedParts(RescaleRequest request) throws IOException {
    KeyGroupRange wanted = request.settings().range();
    List<StatePart> overlapping = overlapping(request);
    for (StatePart part : overlapping) {
      InMemoryOperatorState.rowsToFiles(part.directory());
    }
    List<StatePart> keyed =
        overlapping.stream()
            .filter(part -> Files.exists(StateDirectories.database(part.directory())))
            .toList();
    if (!keyed.isEmpty()) {
      checkCoverage(overlapping, wanted);
    }
    return keyed;
  }

  private static void checkCoverage(List<StatePart> parts, KeyGroupRange wanted) {
    int next = wanted.first();
    for (StatePart part : parts) {
      boolean begins = next == wanted.first() && part.range().contains(next);
      if (!begins && part.range().first() != next) {
        throw new IllegalArgumentException(
            "key group " + next + " of " + wanted + " is not in exactly one of " + parts);
      }
      next = part.range().last() + 1;
    }
    if (next <= wanted.last()) {
      throw new IllegalArgumentException("key group " + next + " is in none of " + parts);
    }
  }

  /**
   * Moves one old task's database to the new task. The SST files are still recognized as the files
   * that earlier snapshots uploaded, so the next snapshot does not have to upload them again.
   */
  private static void takeOver(StatePart part, RescaleRequest request) throws IOException {
    Files.move(
        StateDirectories.database(part.directory()), StateDirectories.database(request.target()));
    new LocalSnapshot(request.target(), listedFiles(part)).writeList();
    if (!KeyGroups.common(part.range(), request.settings().range()).equals(part.range())) {
      try (StateDatabase database =
          StateDatabase.openWithoutCompaction(
              StateDirectories.database(request.target()), request.settings())) {
        new FamilyTrim(database).keepOnly(request.settings().range());
        database.flush();
      } catch (RocksDBException e) {
        throw failed(request, e);
      }
    }
  }

  private static void merge(List<StatePart> parts, RescaleRequest request, FamilyMove move)
      throws IOException {
    try {
      move.move(parts, request);
      listImported(parts, request.target());
    } catch (RocksDBException e) {
      LOG.warn(
          "files cannot be linked into {}, copying the rows instead: {}",
          request.target(),
          e.getMessage());
      StateDirectories.deleteAll(StateDirectories.database(request.target()));
      try {
        RowCopy.move(parts, request);
      } catch (RocksDBException again) {
        throw failed(request, again);
      }
    }
  }

  /** Returns the SST files that an old task's snapshot lists as part of its state. */
  private static List<SnapshotFile> listedFiles(StatePart part) throws IOException {
    if (!Files.exists(part.directory().resolve(LocalSnapshot.LIST_FILE))) {
      return List.of();
    }
    return LocalSnapshot.readList(part.directory()).withoutFilesAhead().files().stream()
        .filter(SnapshotFile::immutable)
        .toList();
  }

  /**
   * Lists the new task's files that old tasks have uploaded, so that the next snapshot neither
   * reads nor uploads them again. RocksDB has renamed them, but each is a hard link to an old
   * task's file. Both links still exist when they are compared, so the inode cannot have been used
   * again.
   */
  private static void listImported(List<StatePart> parts, Path target) throws IOException {
    Map<Object, SnapshotFile> byInode = new HashMap<>();
    for (StatePart part : parts) {
      for (SnapshotFile file : listedFiles(part)) {
        Path path = part.directory().resolve(file.name());
        if (Files.exists(path)) {
          inode(path).ifPresent(inode -> byInode.put(inode, file));
        }
      }
    }
    List<SnapshotFile> renamed = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(StateDirectories.database(target))) {
      for (Path file : files) {
        String name = StateDirectories.DATABASE + "/" + file.getFileName();
        inode(file).map(byInode::get).ifPresent(old -> renamed.add(old.renamedTo(name)));
      }
    }
    new LocalSnapshot(target, renamed).writeList();
  }

  /** Returns what all hard links to a file have in common, if the file system tells. */
  private static Optional<Object> inode(Path file) throws IOException {
    return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
  }

  private static void createEmpty(Path target) throws IOException {
    Files.createDirectories(target);
    try (Stream<Path> present = Files.list(target)) {
      if (present.findAny().isPresent()) {
        throw new IOException(
            "cannot assemble the rescaled state in " + target + ": it is not empty");
      }
    }
  }

  private static IOException failed(RescaleRequest request, RocksDBException cause) {
    return new IOException(
        "cannot assemble the rescaled state in " + request.target() + ": " + cause.getMessage(),
        cause);
  }
}
