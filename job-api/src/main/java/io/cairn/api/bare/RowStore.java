package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.Set;

/**
 * The keyed state of a task that runs a {@link BareOperator}. The state consists of named tables. A
 * table is a sorted map of bytes, and a row is one of its key-value pairs. Each row belongs to a
 * key group, and moves with that key group in a rescale. The tasks of an operator need not have the
 * same tables. Only one thread at a time may use the store and its tables.
 */
@Internal
public interface RowStore {

  /** The maximum length of a table's name, in characters. */
  int MAX_NAME_CHARS = 4_096;

  /** The maximum number of tables that a task may have open. */
  int MAX_TABLES = 1_024;

  /** Returns the operator's total number of key groups. */
  int keyGroups();

  /** Returns the first key group that this task owns. */
  int firstKeyGroup();

  /** Returns the last key group that this task owns. */
  int lastKeyGroup();

  /**
   * Returns the sorted names of all stored tables, whether or not they are open. A table is stored
   * from the first time that a row or metadata is written to it.
   */
  Set<String> names();

  /**
   * Opens a table, or returns it if it is already open. A table may be opened at any time.
   *
   * @param name any well-formed text with 1 to {@link #MAX_NAME_CHARS} characters
   * @throws IllegalStateException if {@link #MAX_TABLES} other tables are open
   */
  Rows open(String name);

  /**
   * Deletes a table with its rows and metadata. If the table is open, it cannot be used any more.
   *
   * @return false if no table with this name was stored
   */
  boolean drop(String name);

  /**
   * Returns a new share for a cache of objects. Its memory counts as free when the store closes.
   */
  default HeapShare newHeapShare() {
    return bytes -> 0;
  }
}
