package io.cairn.coordinator.checkpoint.snapshot;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.InlineBytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rows of tasks that were written together, in columns. The rows of a checkpoint live for about a
 * second under full load, which is just long enough for a collector to copy them: it copies a few
 * arrays in a fraction of the time that it needs for three objects per task. Rows are only added,
 * on one thread; whoever gets the columns of a finished {@link TaskRows.Edit} only reads.
 */
final class RowColumns {
  /** Phase, time, three of the handle; then come the figures. */
  private static final int STATS = 5;

  private static final int NUMBERS = STATS + SnapshotStats.COUNT;

  private long[] numbers;
  private @Nullable Where[] places;
  private int size;

  /** What snapshots of the same segments share. */
  private record Where(
      Optional<SegmentPath> segment, List<SegmentPath> segments, InlineBytes inline) {
    private boolean isOf(SnapshotHandle handle) {
      return segment.equals(handle.segment())
          && segments.equals(handle.segments())
          && inline.equals(handle.inline());
    }
  }

  /** Makes room for so many rows at first. */
  RowColumns(int expected) {
    this.numbers = new long[expected * NUMBERS];
    this.places = new @Nullable Where[expected];
  }

  /** Adds a row; its place. */
  int add(TaskProgress row) {
    if (size == places.length) {
      resize(2 * size + 1);
    }
    int at = size * NUMBERS;
    numbers[at] = 2L * row.phase().code() + (row.localLogged() ? 1 : 0);
    numbers[at + 1] = row.sinceWallMillis();
    System.arraycopy(row.stats().figures(), 0, numbers, at + STATS, SnapshotStats.COUNT);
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

  /** Gives back what was not needed. */
  void trim() {
    if (size < places.length) {
      resize(size);
    }
  }

  /** The row at a place, which is that of the task. */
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

  /** Whether the row at a place is of a task that has acknowledged. */
  boolean isAcked(int place) {
    return numbers[place * NUMBERS] / 2 == SnapshotPhase.ACKED.code();
  }

  /** Of the row at a place; null before its ack. */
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
