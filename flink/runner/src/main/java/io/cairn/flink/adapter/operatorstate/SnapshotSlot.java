package io.cairn.flink.adapter.operatorstate;

import io.cairn.api.OperatorState;
import io.cairn.api.OperatorState.Redistribution;
import io.cairn.api.Serializers;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.bytes.Rope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one array of bytes in the snapshots of a Cairn task. In a rescale, the array of each old
 * task goes to exactly one new task.
 *
 * <p>A small array is an element of Cairn's operator state, which costs least. A large array is cut
 * into a numbered series of {@link TaskBlocks blocks}. Blocks do not count towards Cairn's size
 * limit for operator state. A large {@linkplain Rope#pieces piece} has blocks of its own, which are
 * written only when they have changed. So a large broadcast state is not uploaded with every
 * checkpoint, even if the state beside it changes. Only the task's thread may use this class.
 */
public final class SnapshotSlot {
  private static final String SMALL = "flink-operator-state";
  private static final String LARGE = "flink-operator-blocks";
  private static final String MARK = "flink-operator-mark";
  private static final String SCHEMA = "flink-operator-state/1";

  /**
   * The size of the largest array that is not stored as blocks. It is small enough that one task
   * can inherit 1,000 such arrays in a rescale.
   */
  static final int MAX_SMALL_BYTES = 16_000;

  private final OperatorState<byte[]> small;
  private final TaskBlocks large;

  /**
   * A marker that shows whether the task was restored. It has one element in every snapshot. Even a
   * task that inherits no array gets that element.
   */
  private final OperatorState<Boolean> mark;

  private final String ownSeries;

  /** The number of the last block of each series that the task has. */
  private final Map<String, Long> lastBlocks = new TreeMap<>();

  private long nextBlock;

  /** The digests of the blocks that this task has put, which end before {@link #nextBlock}. */
  private List<byte[]> digests = List.of();

  /** Declares the states of the slot in a task that is opening. A task can have one slot. */
  public SnapshotSlot(TaskContext task) {
    small = task.operatorState(SMALL, Serializers.bytes(), Redistribution.SPLIT);
    mark = task.operatorState(MARK, Boolean.class, Redistribution.BROADCAST);
    large = task.blocks(LARGE, SCHEMA);
    ownSeries = Integer.toString(task.instance());
  }

  /** Returns whether the task was restored from a checkpoint, with or without arrays. */
  public boolean isRestored() {
    return !mark.get().isEmpty();
  }

  /** Returns the restored arrays, which can be read until the first {@link #put}. Call it once. */
  public List<Rope> restored() {
    List<Rope> arrays = new ArrayList<>(small.get().stream().map(Rope::of).toList());
    arrays.addAll(join(large, lastBlocks));
    lastBlocks.values().forEach(last -> nextBlock = Math.max(nextBlock, last + 1));
    return arrays;
  }

  /** Returns the arrays in the snapshot of a task that does not run, and must stay open. */
  public static List<Rope> read(StoredJob.Task task) throws IOException {
    List<Rope> arrays =
        new ArrayList<>(
            task.operatorState(SMALL, Serializers.bytes()).stream().map(Rope::of).toList());
    arrays.addAll(join(task.blocks(LARGE, SCHEMA), new TreeMap<>()));
    return arrays;
  }

  /** Returns the array of a task that does not run, unless it is too large to be in an outline. */
  public static Optional<byte[]> readSmall(StoredJob.Task task) throws IOException {
    return task.operatorState(SMALL, Serializers.bytes()).stream().findFirst();
  }

  /** Returns a view of each series, and notes the number of its last block. */
  private static List<Rope> join(TaskBlocks blocks, Map<String, Long> lastBlocks) {
    List<Rope> arrays = new ArrayList<>();
    for (Map.Entry<String, Long> series : blocks.series().entrySet()) {
      Series reader = new Series(blocks, series.getKey());
      List<Rope> pieces = new ArrayList<>();
      long number = series.getValue();
      for (byte[] block; (block = reader.get(number)) != null; number++) {
        long own = number;
        pieces.add(
            Rope.of(
                (from, into, offset, length) ->
                    System.arraycopy(
                        Objects.requireNonNull(reader.get(own)), (int) from, into, offset, length),
                block.length));
      }
      lastBlocks.put(series.getKey(), number - 1);
      arrays.add(Rope.join(pieces));
    }
    return arrays;
  }

  /** Keeps the last block that was read, because streams read less than a block at a time. */
  private static final class Series {
    private final TaskBlocks blocks;
    private final String name;
    private long number = -1;
    private byte @Nullable [] block;

    Series(TaskBlocks blocks, String name) {
      this.blocks = blocks;
      this.name = name;
    }

    byte @Nullable [] get(long wanted) {
      if (wanted != number) {
        block = blocks.get(name, wanted);
        number = wanted;
      }
      return block;
    }
  }

  /** Replaces all arrays that the task has stored or inherited with the given array. */
  public void put(Rope array) throws IOException {
    mark.set(List.of(true));
    boolean isSmall = array.length() <= MAX_SMALL_BYTES;
    small.set(isSmall ? List.of(array.toArray()) : List.of());
    List<Rope> blocks = isSmall ? List.of() : blocksOf(array);
    List<byte[]> now = new ArrayList<>();
    long keptBytes = 0;
    for (int i = 0; i < blocks.size(); i++) {
      now.add(blocks.get(i).digest());
      keptBytes +=
          i < digests.size() && Arrays.equals(now.get(i), digests.get(i))
              ? blocks.get(i).length()
              : 0;
    }
    // Removed blocks free their files at once, whereas replaced ones wait for a compaction.
    if (2 * keptBytes < array.length() || blocks.size() != digests.size()) {
      lastBlocks.forEach(large::removeUpTo);
      lastBlocks.clear();
      digests = List.of();
      nextBlock += blocks.size();
    }
    for (int i = 0; i < blocks.size(); i++) {
      if (digests.isEmpty() || !Arrays.equals(now.get(i), digests.get(i))) {
        large.put(ownSeries, nextBlock - blocks.size() + i, blocks.get(i).toArray());
        lastBlocks.put(ownSeries, nextBlock - 1);
      }
    }
    digests = now;
  }

  /** A change in the length of one piece shifts no block of another large piece. */
  private static List<Rope> blocksOf(Rope array) {
    List<Rope> blocks = new ArrayList<>();
    List<Rope> between = new ArrayList<>();
    for (Rope piece : array.pieces()) {
      if (piece.length() <= MAX_SMALL_BYTES) {
        between.add(piece);
      } else {
        blocks.addAll(Rope.join(between).chunks());
        between.clear();
        blocks.addAll(piece.chunks());
      }
    }
    blocks.addAll(Rope.join(between).chunks());
    return blocks;
  }
}
