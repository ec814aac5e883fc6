package io.cairn.storage.state;

import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.keyed.BlockSeries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out whether a snapshot without an {@link io.cairn.storage.state.value.Inventory} lacks the
 * operator state of a Flink job. Releases up to 0.7.0 could drop the files of that state while a
 * snapshot needed them.
 *
 * <p>Each snapshot of such a task has a mark and one array of bytes, which is either in a list or
 * in one series of blocks. docs/internals/formats.md describes them. The rule is here and not in
 * the runner, because a job keeps the runner with which it was submitted.
 */
final class FlinkArrayCheck {
  private static final String MARK = OperatorStateNames.LIST + "flink-operator-mark";
  private static final String LIST = OperatorStateNames.LIST + "flink-operator-state";
  private static final String BLOCKS = "flink-operator-blocks";
  private static final int BLOCK_BYTES = 1 << 20;

  /** The array of a subtask begins with version 1 and the number of its snapshots, which is 1. */
  private static final byte[] OF_SUBTASK = {1, 0, 0, 0, 1};

  /** The array of the control task begins with version 1. */
  private static final byte[] OF_CONTROL_TASK = {0, 0, 0, 1};

  private final Map<String, BlockSeries> series = new TreeMap<>();
  private final List<Integer> lengths = new ArrayList<>();
  private boolean hasBeginning;

  private FlinkArrayCheck() {}

  /** Returns what the snapshot lacks, if anything. */
  static Optional<String> lacking(CompletenessCheck.Snapshot snapshot, TaskStateFile file)
      throws IOException {
    // The rows of a small state were read at the barrier, and never depended on files.
    if (!has(file, MARK) || has(file, LIST) || !file.families().isEmpty()) {
      return Optional.empty();
    }
    FlinkArrayCheck array = new FlinkArrayCheck();
    if (snapshot.families().contains(BLOCKS)) {
      snapshot.forEachRow(BLOCKS, array::add);
    }
    return array.isWhole() ? Optional.empty() : Optional.of("the state of Flink's operators");
  }

  private static boolean has(TaskStateFile file, String list) {
    TaskStateFile.Entry entry = file.entries().get(list);
    // An empty mark is one element without bytes. An empty array is one with bytes, for its length.
    return entry != null && entry.elements().stream().anyMatch(element -> element.length > 0);
  }

  private void add(byte[] row, byte[] block) {
    if (lengths.isEmpty()) {
      hasBeginning = begins(block, OF_SUBTASK) || begins(block, OF_CONTROL_TASK);
    }
    lengths.add(block.length);
    BlockSeries.add(row, series);
  }

  private static boolean begins(byte[] block, byte[] with) {
    return block.length >= with.length && Arrays.equals(Arrays.copyOf(block, with.length), with);
  }

  private boolean isWhole() {
    return hasBeginning
        && series.size() == 1
        && series.values().stream()
            .map(BlockSeries::blocks)
            .allMatch(blocks -> blocks.last() - blocks.first() + 1 == blocks.count())
        && lengths.stream().limit(lengths.size() - 1L).allMatch(length -> length == BLOCK_BYTES);
  }
}
