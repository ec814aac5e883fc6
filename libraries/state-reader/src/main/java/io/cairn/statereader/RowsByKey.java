package io.cairn.statereader;

import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.RowSorter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Visits the rows of all keyed states of an operator, one key after another. The order is by key
 * group, key, state and row, so it does not depend on the parallelism. Only one thread may use an
 * instance.
 *
 * <p>Timers and states with a TTL are stored in the order of time. Their rows are sorted by key for
 * one key group at a time, in bounded memory.
 */
public final class RowsByKey implements Closeable {
  /** The memory for sorting one state. A diff of two operators with 10 such states has 160 MiB. */
  private static final long SORT_BYTES = 8L << 20;

  private static final Comparator<StateCursor> ORDER =
      Comparator.<StateCursor, byte[]>comparing(cursor -> cursor.owner, Arrays::compareUnsigned)
          .thenComparing(cursor -> cursor.state.name());

  private final List<StateCursor> all = new ArrayList<>();
  private final PriorityQueue<StateCursor> waiting = new PriorityQueue<>(ORDER);
  private @Nullable StateCursor current;

  /**
   * Creates a cursor that stands before the first row. It may put files into the directory.
   *
   * @param sizesOnly whether the caller needs only the sizes of the values
   */
  public RowsByKey(OperatorReader reader, Path scratch, boolean sizesOnly) throws IOException {
    for (StateLayout state : reader.keyedStates()) {
      RowCursor rows;
      if (sizesOnly) {
        rows =
            state.isOrderedByTime() ? reader.storedRows(state.name()) : reader.sizes(state.name());
      } else {
        rows = reader.rows(state.name());
      }
      StateCursor cursor = new StateCursor(state, rows, scratch);
      all.add(cursor);
      if (cursor.next()) {
        waiting.add(cursor);
      }
    }
  }

  /** Moves to the next row. Returns false if there is none. */
  public boolean next() throws IOException {
    if (current != null && current.next()) {
      waiting.add(current);
    }
    current = waiting.poll();
    return current != null;
  }

  /** Returns the state of the current row. */
  public StateLayout state() {
    return Objects.requireNonNull(current).state;
  }

  /** Returns the {@linkplain StateLayout#owner owner} of the current row. */
  public byte[] owner() {
    return Objects.requireNonNull(current).owner;
  }

  /** Returns the key of the current row as it is stored. */
  public byte[] row() {
    return Objects.requireNonNull(current).row;
  }

  /** Returns the value of the current row. */
  public byte[] value() {
    return Objects.requireNonNull(current).value;
  }

  /** Returns the size of the current row's key and value. */
  public long bytes() {
    StateCursor at = Objects.requireNonNull(current);
    return at.row.length + (at.state.isOrderedByTime() ? at.value.length : at.stored.valueBytes());
  }

  /** Compares the positions of two cursors, which may be in different checkpoints. */
  public int comparePosition(RowsByKey other) {
    int order =
        ORDER.compare(Objects.requireNonNull(current), Objects.requireNonNull(other.current));
    return order != 0 ? order : Arrays.compareUnsigned(row(), other.row());
  }

  @Override
  public void close() throws IOException {
    for (StateCursor cursor : all) {
      cursor.sorter.close();
    }
  }

  private static final class StateCursor {
    private final StateLayout state;
    private final RowCursor stored;
    private final RowSorter sorter;
    private @Nullable RowCursor sorted;

    /** Whether {@link #stored} stands on a row that has not been sorted yet. */
    private boolean hasUnsorted;

    private byte[] owner = {};
    private byte[] row = {};
    private byte[] value = {};

    StateCursor(StateLayout state, RowCursor stored, Path scratch) throws IOException {
      this.state = state;
      this.stored = stored;
      this.sorter = new RowSorter(scratch, SORT_BYTES);
      this.hasUnsorted = state.isOrderedByTime() && stored.next();
    }

    boolean next() throws IOException {
      if (!state.isOrderedByTime()) {
        return stored.next() && moveTo(stored.key(), stored.value());
      }
      while (sorted == null || !sorted.next()) {
        if (!hasUnsorted) {
          return false;
        }
        sorted = sortKeyGroup();
      }
      byte[] key = sorted.key();
      int ownerLength = Short.BYTES + Integer.BYTES + ByteBuffer.wrap(key).getInt(Short.BYTES);
      return moveTo(Arrays.copyOfRange(key, ownerLength, key.length), sorted.value());
    }

    private boolean moveTo(byte[] nextRow, byte[] nextValue) {
      owner = state.owner(nextRow);
      row = nextRow;
      value = nextValue;
      return true;
    }

    private RowCursor sortKeyGroup() throws IOException {
      sorter.close();
      int group = StateLayout.keyGroup(stored.key());
      while (hasUnsorted && StateLayout.keyGroup(stored.key()) == group) {
        byte[] first = state.owner(stored.key());
        ByteBuffer key = ByteBuffer.allocate(first.length + stored.key().length);
        sorter.add(key.put(first).put(stored.key()).array(), stored.value());
        hasUnsorted = stored.next();
      }
      return sorter.sorted();
    }
  }
}
