package io.cairn.flink.adapter.operatorstate;

import io.cairn.api.OperatorState;
import io.cairn.api.OperatorState.Redistribution;
import io.cairn.api.Serializers;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.api.bare.StoredJob;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one array of bytes in the snapshots of a Cairn task. In a rescale, the array of each old
 * task goes to exactly one new task.
 *
 * <p>A small array is an element of Cairn's operator state, which costs least. A large array is cut
 * into a numbered series of {@link TaskBlocks blocks}. Blocks do not count towards Cairn's size
 * limit for operator state. Blocks are written only when the array has changed, so a large
 * broadcast state is not uploaded with every checkpoint. Only the task's thread may use this class.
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

  static final int BLOCK_BYTES = 1 << 20;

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
  private byte @Nullable [] digestOfBlocks;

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

  /** Returns the restored arrays. It must be called once, before the first {@link #put}. */
  public List<byte[]> restored() {
    List<byte[]> arrays = new ArrayList<>(small.get());
    arrays.addAll(join(large, lastBlocks));
    lastBlocks.values().forEach(last -> nextBlock = Math.max(nextBlock, last + 1));
    return arrays;
  }

  /** Returns the arrays in the snapshot of a task that does not run. */
  public static List<byte[]> read(StoredJob.Task task) throws IOException {
    List<byte[]> arrays = new ArrayList<>(task.operatorState(SMALL, Serializers.bytes()));
    arrays.addAll(join(task.blocks(LARGE, SCHEMA), new TreeMap<>()));
    return arrays;
  }

  /** Returns the array of a task that does not run, unless it is too large to be in an outline. */
  public static Optional<byte[]> readSmall(StoredJob.Task task) throws IOException {
    return task.operatorState(SMALL, Serializers.bytes()).stream().findFirst();
  }

  /** Returns each series as one array, and notes the number of its last block. */
  private static List<byte[]> join(TaskBlocks blocks, Map<String, Long> lastBlocks) {
    List<byte[]> arrays = new ArrayList<>();
    for (Map.Entry<String, Long> series : blocks.series().entrySet()) {
      ByteArrayOutputStream array = new ByteArrayOutputStream();
      long number = series.getValue();
      for (byte[] block; (block = blocks.get(series.getKey(), number)) != null; number++) {
        array.writeBytes(block);
      }
      lastBlocks.put(series.getKey(), number - 1);
      arrays.add(array.toByteArray());
    }
    return arrays;
  }

  /** Replaces all arrays that the task has stored or inherited with the given array. */
  public void put(byte[] array) {
    mark.set(List.of(true));
    boolean isSmall = array.length <= MAX_SMALL_BYTES;
    byte[] digest = isSmall ? null : digestOf(array);
    small.set(isSmall ? List.of(array) : List.of());
    if (digest != null && Arrays.equals(digest, digestOfBlocks)) {
      return;
    }
    digestOfBlocks = digest;
    lastBlocks.forEach(large::removeUpTo);
    lastBlocks.clear();
    for (int from = 0; !isSmall && from < array.length; from += BLOCK_BYTES) {
      int to = Math.min(array.length, from + BLOCK_BYTES);
      large.put(ownSeries, nextBlock, Arrays.copyOfRange(array, from, to));
      lastBlocks.put(ownSeries, nextBlock++);
    }
  }

  private static byte[] digestOf(byte[] array) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(array);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
