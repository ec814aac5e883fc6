package io.cairn.statereader;

import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Visits the rows of one key in one state. In a state that is ordered by time, it jumps from the
 * place of the key at one time to its place at the next time, within the key's group.
 */
public final class KeyRows implements RowCursor {
  private final StateLayout state;
  private final byte[] key;
  private final int keyGroup;
  private final RowCursor.Seekable rows;
  private final BooleanSupplier mayContinue;
  private final SchemaVersions versions;
  private final @Nullable SchemaHistory history;
  private boolean givenUp;

  /** Creates a cursor over all rows of the key. */
  public KeyRows(OperatorReader reader, StateLayout state, byte[] key) throws IOException {
    this(reader, state, key, OperatorReader.MAX_ROW_BYTES, () -> true);
  }

  /** Creates a cursor that gives up its search once {@code mayContinue} returns false. */
  KeyRows(
      OperatorReader reader,
      StateLayout state,
      byte[] key,
      int maxRowBytes,
      BooleanSupplier mayContinue)
      throws IOException {
    StoredOperator operator = reader.operator();
    this.state = state;
    this.key = key;
    this.keyGroup = reader.keyGroupOf(key);
    this.mayContinue = mayContinue;
    byte[] from = state.prefix(keyGroup, Long.MIN_VALUE, key);
    OperatorReader.Task task =
        reader.task(KeyGroups.ownerOf(keyGroup, operator.keyGroups(), operator.tasks().size()));
    this.versions = reader.versions();
    this.history = task.histories().get(state.name());
    this.rows =
        task.rows()
            .rows(
                state.name(),
                from,
                state.isOrderedByTime() ? StateLayout.groupStart(keyGroup + 1) : after(from),
                maxRowBytes);
  }

  /** Returns the first key that is greater than all keys with a prefix. */
  private static byte[] after(byte[] prefix) {
    int length = prefix.length;
    while (prefix[length - 1] == -1) {
      length--;
    }
    byte[] next = Arrays.copyOf(prefix, length);
    next[length - 1]++;
    return next;
  }

  @Override
  public boolean next() throws IOException {
    while (rows.next()) {
      if (!state.isOrderedByTime()) {
        return true;
      }
      long time = state.time(rows.key());
      byte[] wanted = state.prefix(keyGroup, time, key);
      int order = state.compareKeys(rows.key(), wanted);
      if (order == 0) {
        return true;
      }
      givenUp = !mayContinue.getAsBoolean();
      if (givenUp || (order > 0 && time == Long.MAX_VALUE)) {
        return false;
      }
      rows.skipTo(order < 0 ? wanted : state.prefix(keyGroup, time + 1, key));
    }
    return false;
  }

  boolean hasGivenUp() {
    return givenUp;
  }

  @Override
  public byte[] key() {
    return rows.key();
  }

  @Override
  public byte[] value() {
    return versions.plain(state.name(), history, rows.key(), rows.value());
  }
}
