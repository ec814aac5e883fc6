package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.encoding.migration.SchemaHistory;
import io.cairn.encoding.migration.StoredValues;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.schema.SchemaRules;
import io.cairn.storage.state.value.StateAccessException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes once over the rows of a state, and rewrites those that have an older version of its
 * schema. Reading does not depend on it. Its purpose is that older versions come to an end, so that
 * a job can give up their functions. Only the thread that owns the state store may use this class.
 *
 * <p>A snapshot records the key group that the pass has reached, and no key. A restored task
 * repeats that group.
 */
final class ValueRewrite {
  private static final Logger LOG = LoggerFactory.getLogger(ValueRewrite.class);

  private final String name;
  private final StateFamily family;
  private final StoredValues values;
  private final SchemaHistory begun;
  private final byte[] end;
  private byte[] next;
  private boolean isOver;
  private boolean failsTask;

  /** The first key group with a row that could not be converted, or -1 if there is none. */
  private int failedGroup = -1;

  /**
   * Prepares a pass.
   *
   * @param isNew whether the version is in no snapshot yet, so that it can still be given up
   */
  ValueRewrite(
      String name,
      StateFamily family,
      SchemaRules.Opened state,
      KeyGroupRange range,
      boolean isNew) {
    this.name = name;
    this.family = family;
    this.values = state.values();
    this.begun = state.history();
    this.failsTask = isNew;
    int first = Math.min(Math.max(range.first(), begun.nextKeyGroup()), range.last() + 1);
    this.next = CurrentKey.groupPrefix(first);
    this.end = CurrentKey.groupPrefix(range.last() + 1);
  }

  boolean isOver() {
    return isOver;
  }

  /**
   * Goes on with the pass.
   *
   * @param mayGoOn is told the size of each row that was visited, in bytes
   */
  void work(IntPredicate mayGoOn) {
    isOver = family.scan(next, end, false, rows -> rewrite(rows, mayGoOn));
    if (isOver && failedGroup < 0) {
      LOG.info("all values of state {} have its present schema", name);
    }
  }

  private void rewrite(RocksIterator rows, IntPredicate mayGoOn) {
    for (boolean more = true; more && rows.isValid(); rows.next()) {
      byte[] row = rows.key();
      byte[] stored = rows.value();
      rewrite(row, stored);
      next = Arrays.copyOf(row, row.length + 1);
      more = mayGoOn.test(stored.length);
    }
  }

  private void rewrite(byte[] row, byte[] stored) {
    byte[] current;
    try {
      current = values.currentRow(row, stored);
    } catch (IOException | RuntimeException e) {
      if (failsTask) {
        throw new StateAccessException("cannot convert a value of state " + name, e);
      }
      // A value that no record asks for must not stop the job. Its version stays in the history.
      if (failedGroup < 0) {
        failedGroup = groupOf(row);
        LOG.warn(
            "a value of state {} in key group {} cannot be converted, because of a {}; correct the"
                + " function that migrates it",
            name,
            failedGroup,
            e.getClass().getName());
      }
      return;
    }
    if (!Arrays.equals(current, stored)) {
      family.putUncached(row, current);
    }
  }

  /** Returns the history for a snapshot, which holds all rows that were rewritten so far. */
  SchemaHistory atSnapshot() {
    failsTask = false;
    if (failedGroup >= 0) {
      return begun.migratedBefore(failedGroup);
    }
    return isOver ? begun.migrated() : begun.migratedBefore(groupOf(next));
  }

  private static int groupOf(byte[] row) {
    return Short.toUnsignedInt(ByteBuffer.wrap(row).getShort());
  }
}
