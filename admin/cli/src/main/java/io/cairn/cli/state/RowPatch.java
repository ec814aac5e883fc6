package io.cairn.cli.state;

import io.cairn.statereader.StateLayout;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.RowSorter;
import io.cairn.storage.state.SnapshotBuilder;
import io.cairn.storage.state.value.KeyGroups;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one operator that an import sets or removes, sorted by task, state and row. That is
 * the order in which a savepoint is written. Only one thread may use an instance.
 */
final class RowPatch implements Closeable {
  /** The length of the task's number and the state's number, with which a sorted key begins. */
  private static final int SECTION_BYTES = 2 * Integer.BYTES;

  private final StoredOperator operator;
  private final RowSorter sorter;
  private @Nullable RowCursor sorted;
  private boolean hasNext;

  RowPatch(StoredOperator operator, Path scratch) {
    this.operator = operator;
    this.sorter = new RowSorter(scratch);
  }

  /** Sets a row of the state with this number, or removes it if the value is null. */
  void put(int state, byte[] row, byte @Nullable [] value) throws IOException {
    int instance =
        KeyGroups.ownerOf(StateLayout.keyGroup(row), operator.keyGroups(), operator.tasks().size());
    // A value gets one more byte, so that an empty one differs from a removal.
    sorter.add(
        ByteBuffer.allocate(SECTION_BYTES + row.length)
            .putInt(instance)
            .putInt(state)
            .put(row)
            .array(),
        value == null ? new byte[0] : Arrays.copyOf(value, value.length + 1));
  }

  /** Writes the stored rows of one state of a task, with the patch applied. Call it in order. */
  void write(int instance, int state, String name, RowCursor old, SnapshotBuilder out)
      throws IOException {
    if (sorted == null) {
      sorted = sorter.sorted();
      hasNext = sorted.next();
    }
    byte[] section = ByteBuffer.allocate(SECTION_BYTES).putInt(instance).putInt(state).array();
    boolean hasOld = old.next();
    while (hasNext && Arrays.equals(sorted.key(), 0, SECTION_BYTES, section, 0, SECTION_BYTES)) {
      byte[] row = Arrays.copyOfRange(sorted.key(), SECTION_BYTES, sorted.key().length);
      for (; hasOld && Arrays.compareUnsigned(old.key(), row) <= 0; hasOld = old.next()) {
        if (!Arrays.equals(old.key(), row)) {
          out.put(name, old.key(), old.value());
        }
      }
      byte[] value = sorted.value();
      if (value.length > 0) {
        out.put(name, row, Arrays.copyOf(value, value.length - 1));
      }
      hasNext = sorted.next();
    }
    for (; hasOld; hasOld = old.next()) {
      out.put(name, old.key(), old.value());
    }
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
