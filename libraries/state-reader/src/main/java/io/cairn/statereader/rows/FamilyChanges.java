package io.cairn.statereader.rows;

import io.cairn.storage.state.database.ChangelogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the changelog of a snapshot does to the rows of one column family. The changes are applied
 * in memory, in their order, and then laid over the rows of the table files.
 */
final class FamilyChanges {
  private static final byte[] NOTHING = {};

  private final NavigableMap<byte[], Change> rows = new TreeMap<>(Arrays::compareUnsigned);

  /** The ranges that are deleted from the table files, by their start. They do not overlap. */
  private final NavigableMap<byte[], byte[]> deleted = new TreeMap<>(Arrays::compareUnsigned);

  private long bytes;

  /**
   * The net change of one row.
   *
   * @param replaces whether the row in the table files no longer counts
   * @param pieces the parts of the value, which follow that row if it counts. A deleted row has
   *     none.
   */
  private record Change(boolean replaces, List<byte[]> pieces) {}

  void apply(ChangelogFile.Kind kind, byte[] key, byte[] value) {
    bytes += key.length + value.length;
    switch (kind) {
      case DELETION -> rows.put(key, new Change(true, new ArrayList<>(0)));
      case VALUE -> rows.put(key, new Change(true, new ArrayList<>(List.of(value))));
      case APPEND ->
          rows.computeIfAbsent(key, absent -> new Change(false, new ArrayList<>(1)))
              .pieces()
              .add(value);
      case RANGE_DELETION -> deleteRange(key, value);
    }
  }

  private void deleteRange(byte[] from, byte[] until) {
    if (Arrays.compareUnsigned(from, until) >= 0) {
      return;
    }
    rows.subMap(from, until).clear();
    byte[] start =
        deletedUntil(from) == null ? from : Objects.requireNonNull(deleted.floorKey(from));
    byte[] end = Objects.requireNonNullElse(deletedUntil(until), until);
    deleted.subMap(start, end).clear();
    deleted.put(start, end);
  }

  /** Returns the end of the deleted range that holds a key, or null if there is none. */
  private byte @Nullable [] deletedUntil(byte[] key) {
    Map.Entry<byte[], byte[]> range = deleted.floorEntry(key);
    return range != null && Arrays.compareUnsigned(key, range.getValue()) < 0
        ? range.getValue()
        : null;
  }

  /** Returns the size of the keys and values in the changelog. */
  long bytes() {
    return bytes;
  }

  /** Returns the changed rows. The arguments are those with which {@code stored} was opened. */
  RowCursor.Seekable over(RowCursor.Seekable stored, byte[] until, int maxValueBytes) {
    return new Overlay(stored, until, maxValueBytes);
  }

  private final class Overlay implements RowCursor.Seekable {
    private final RowCursor.Seekable stored;
    private final byte[] until;
    private final int maxValueBytes;

    /** The smallest key that may come next. */
    private byte[] from = NOTHING;

    /** Whether {@link #stored} is at a row that has not been consumed. */
    private boolean waiting;

    private boolean storedEnded;
    private byte[] key = NOTHING;
    private byte[] value = NOTHING;
    private long valueBytes;

    Overlay(RowCursor.Seekable stored, byte[] until, int maxValueBytes) {
      this.stored = stored;
      this.until = until;
      this.maxValueBytes = maxValueBytes;
    }

    @Override
    public void skipTo(byte[] target) throws IOException {
      if (Arrays.compareUnsigned(target, from) > 0) {
        from = target;
        if (!waiting || Arrays.compareUnsigned(stored.key(), target) < 0) {
          waiting = false;
          stored.skipTo(target);
        }
      }
    }

    @Override
    public boolean next() throws IOException {
      while (true) {
        loadStored();
        Map.Entry<byte[], Change> changed = rows.ceilingEntry(from);
        boolean hasChange = changed != null && Arrays.compareUnsigned(changed.getKey(), until) < 0;
        if (changed == null || !hasChange) {
          return waiting && take(stored.key(), true, List.of());
        }
        int order = waiting ? Arrays.compareUnsigned(stored.key(), changed.getKey()) : 1;
        if (order < 0) {
          return take(stored.key(), true, List.of());
        }
        waiting &= order != 0;
        Change change = changed.getValue();
        if (take(changed.getKey(), order == 0 && !change.replaces(), change.pieces())) {
          return true;
        }
      }
    }

    /** Moves to the next stored row that no range deletion covers, unless one is waiting. */
    private void loadStored() throws IOException {
      while (!waiting && !storedEnded) {
        storedEnded = !stored.next();
        byte[] end = storedEnded ? null : deletedUntil(stored.key());
        if (end != null) {
          stored.skipTo(end);
        }
        waiting = !storedEnded && end == null;
      }
    }

    /** Makes a row the current one. Returns false if it is deleted. */
    private boolean take(byte[] rowKey, boolean withStored, List<byte[]> pieces)
        throws IOException {
      key = rowKey;
      from = Arrays.copyOf(rowKey, rowKey.length + 1);
      waiting &= !withStored;
      value = withStored ? stored.value() : NOTHING;
      valueBytes = withStored ? stored.valueBytes() : 0;
      for (byte[] piece : pieces) {
        valueBytes += piece.length;
      }
      if (!pieces.isEmpty() && maxValueBytes != StoredRows.SIZES_ONLY) {
        if (valueBytes > maxValueBytes) {
          throw new RowTooLargeException(maxValueBytes);
        }
        ByteBuffer joined = ByteBuffer.allocate((int) valueBytes).put(value);
        pieces.forEach(joined::put);
        value = joined.array();
      }
      return withStored || !pieces.isEmpty();
    }

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return value;
    }

    @Override
    public long valueBytes() {
      return valueBytes;
    }
  }
}
