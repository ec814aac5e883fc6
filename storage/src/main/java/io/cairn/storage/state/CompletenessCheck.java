package io.cairn.storage.state;

import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.keyed.BlockSeries;
import io.cairn.storage.state.value.Inventory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Checks that a snapshot holds every state that its task had at the barrier. A restore and {@code
 * cairn checkpoint verify} both use this class, so they agree.
 *
 * <p>The snapshot's {@link Inventory} says what the task had. For a snapshot without one, {@link
 * FlinkArrayCheck} knows what a task of a Flink job must have.
 */
public final class CompletenessCheck {
  private CompletenessCheck() {}

  /** A snapshot, either on this disk or in the blob store. */
  public interface Snapshot {
    /** Returns the content of a small file, if the snapshot has it. */
    Optional<byte[]> smallFile(String name) throws IOException;

    /** Returns the names of the column families in RocksDB's files. */
    Set<String> families() throws IOException;

    /** Passes on the key and the value of each row of one of these families, in key order. */
    void forEachRow(String family, BiConsumer<byte[], byte[]> visitor) throws IOException;
  }

  /**
   * Checks a snapshot that has just been restored into a directory. This may replay its changelog.
   *
   * @param task the task's name, such as {@code count/3}
   * @throws CorruptSnapshotException if the snapshot lacks a state
   */
  public static void check(Path restored, String task) throws IOException {
    check(new RestoredSnapshot(restored), task);
  }

  /** Works like {@link #check(Path, String)} for a snapshot in any place. */
  public static void check(Snapshot snapshot, String task) throws IOException {
    Optional<byte[]> inventory = snapshot.smallFile(Inventory.FILE);
    byte[] taskState =
        snapshot
            .smallFile(LocalSnapshot.TASK_STATE_FILE)
            .orElseThrow(() -> CorruptSnapshotException.lacking(task, "its operator state"));
    Optional<String> lacking =
        inventory.isPresent()
            ? lacking(snapshot, Inventory.parse(inventory.get(), task))
            : FlinkArrayCheck.lacking(snapshot, TaskStateFile.parse(taskState, task));
    if (lacking.isPresent()) {
      throw CorruptSnapshotException.lacking(task, lacking.get());
    }
  }

  private static Optional<String> lacking(Snapshot snapshot, Inventory inventory)
      throws IOException {
    Set<String> families = snapshot.families();
    for (var state : inventory.states().entrySet()) {
      String name = state.getKey();
      if (!families.contains(name)) {
        return Optional.of("the state " + name);
      }
      if (!state.getValue().isEmpty() && !hasBlocks(snapshot, name, state.getValue())) {
        return Optional.of("blocks of the state " + name);
      }
    }
    return Optional.empty();
  }

  private static boolean hasBlocks(
      Snapshot snapshot, String state, SortedMap<String, Inventory.Blocks> expected)
      throws IOException {
    Map<String, BlockSeries> found = new TreeMap<>();
    snapshot.forEachRow(state, (row, block) -> BlockSeries.add(row, found));
    return expected.entrySet().stream()
        .allMatch(
            series -> {
              BlockSeries stored = found.get(series.getKey());
              return stored != null && stored.blocks().equals(series.getValue());
            });
  }
}
