package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.InlineBytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores a batch of rows in arrays instead of objects. A row is one task's progress in a
 * checkpoint. Once the task has acknowledged, its row includes a handle, which says where the
 * task's snapshot is stored.
 *
 * <p>Arrays are used to save work in the garbage collector. Under full load, a checkpoint's rows
 * live for about a second, so they survive a garbage collection and have to be copied. Copying a
 * few arrays is much faster than copying three objects per task.
 *
 * <p>One thread adds the rows. After {@link TaskRows.Edit} has finished, they are only read.
 */
final class RowColumns {
  /**
   * The offset of the metrics in a row. Before them come five numbers: the snapshot's phase, the
   * time at which that phase began, and three numbers from the handle.
   */
  private static final int STATS = 5;

  private static final int NUMBERS = STATS + SnapshotStats.COUNT;

  private long[] numbers;
  private @Nullable Where[] places;
  private int size;

  /**
   * The fields of a handle that say where a snapshot is stored. Consecutive rows with equal values
   * share one instance.
   */
  private record Where(
      Optional<SegmentPath> segment, List<SegmentPath> segments, InlineBytes inline) {
    private boolean isOf(SnapshotHandle handle) {
      return segment.equals(handle.segment())
          && segments.equals(handle.segments())
          && inline.equals(handle.inline());
    }
  }

  /** Creates columns with initial room for this many rows. */
  RowColumns(int expected) {
    this.numbers = new long[expected * NUMBERS];
    this.places = new @Nullable Where[expected];
  }

  /** Adds a row and returns its position. */
  int add(TaskProgress row) {
    if (size == places.length) {
      resize(2 * size + 1);
    }
    int at = size * NUMBERS;
    numbers[at] = 2L * row.phase().code() + (row.localLogged() ? 1 : 0);
    numbers[at + 1] = row.sinceWallMillis();
    System.arraycopy(row.stats().values(), 0, numbers, at + STATS, SnapshotStats.COUNT);
    SnapshotHandle handle = row.handle();
    if (handle != null) {
      numbers[at + 2] = handle.indexOffset();
      numbers[at + 3] =
          (long) handle.indexLength() << 32 | Integer.toUnsignedLong(handle.indexCrc32c());
      numbers[at + 4] = handle.stateBytes();
      places[size] = where(handle);
    }
    return size++;
  }

  private Where where(SnapshotHandle handle) {
    Where before = size == 0 ? null : places[size - 1];
    return before != null && before.isOf(handle)
        ? before
        : new Where(handle.segment(), handle.segments(), handle.inline());
  }

  private void resize(int rows) {
    numbers = Arrays.copyOf(numbers, rows * NUMBERS);
    places = Arrays.copyOf(places, rows);
  }

  /** Frees the unused room. */
  void trim() {
    if (size < places.length) {
      resize(size);
    }
  }

  /** Returns the row at a position. The caller supplies the task's number, which is not stored. */
  TaskProgress get(int place, int task) {
    int at = place * NUMBERS;
    return new TaskProgress(
        task,
        Coded.of(SnapshotPhase.class, (int) numbers[at] / 2),
        numbers[at] % 2 != 0,
        handle(place),
        StatsArrays.stats(Arrays.copyOfRange(numbers, at + STATS, at + NUMBERS)),
        numbers[at + 1]);
  }

  /** Returns whether the task of the row at this position has acknowledged. */
  boolean isAcked(int place) {
    return numbers[place * NUMBERS] / 2 == SnapshotPhase.ACKED.code();
  }

  /** Returns the handle of the row at this position, or null if its task has not acknowledged. */
  @Nullable SnapshotHandle handle(int place) {
    Where where = places[place];
    int at = place * NUMBERS;
    return where == null
        ? null
        : new SnapshotHandle(
            where.segment(),
            numbers[at + 2],
            (int) (numbers[at + 3] >>> 32),
            (int) numbers[at + 3],
            where.segments(),
            numbers[at + 4],
            where.inline());
  }
}
