package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table of a {@link RowStore}, which is one named keyed state of a task. The table maps each
 * {@link RowKey} to bytes. Each key-value pair is called a row, and the rows are sorted by key.
 *
 * <p>All methods copy what they are given before they return. They throw an {@link
 * IllegalArgumentException} for a key group that the task does not own.
 */
@Internal
public interface Rows {

  /** The maximum size of a table's metadata. */
  int MAX_METADATA_BYTES = 4 << 20;

  /**
   * Returns the value of a row, or null if the row does not exist. The result is valid only until
   * the next call to this table or to one of its cursors.
   */
  @Nullable ByteRange get(RowKey key);

  /** Sets the value of a row. The value may be empty. */
  void put(RowKey key, byte[] bytes, int offset, int length);

  /** Appends to the value of a row without reading it. A missing row is created. */
  void append(RowKey key, byte[] bytes, int offset, int length);

  /** Deletes a row if it exists. */
  void delete(RowKey key);

  /**
   * Returns a cursor over the rows that have the key group and the prefix of a key. It begins with
   * the first row that is not less than that key.
   *
   * @param batchRows how many rows the cursor reads at a time, at least 1
   */
  RowCursor prefixCursor(RowKey from, int batchRows);

  /**
   * Returns a cursor over all rows from a key to the end of a key group, whatever their prefixes.
   *
   * @param batchRows how many rows the cursor reads at a time, at least 1
   */
  RowCursor cursor(RowKey from, int lastKeyGroup, int batchRows);

  /**
   * Returns the table's metadata in the order of the key groups. After a rescale, the key groups
   * that come from different tasks may have different metadata, or none.
   */
  List<TableMetadata> metadata();

  /**
   * Sets the metadata for a range of this task's key groups. Metadata describes the rows, for
   * example their format. It is stored only once, but follows each key group through rescales.
   */
  void setMetadata(TableMetadata metadata);

  /** Says that the caller caches what it reads, so that the table need only collect its writes. */
  default void skipReadCache() {}

  /**
   * Says that the caller caches small prefixes as a whole, but not the rows of the others. Flink
   * jobs that were submitted with release 0.5.0 call this.
   */
  default void skipPrefixCache() {}

  /** Returns false if a row definitely does not exist. This never reads the disk. */
  default boolean mayHave(RowKey key) {
    return true;
  }

  /** Returns false if a key's prefix definitely has no rows. This never reads the disk. */
  default boolean mayHavePrefix(RowKey key) {
    return true;
  }

  /** Works like {@link #put} for a row that the caller caches, and will not write again soon. */
  default void putUncached(RowKey key, byte[] bytes, int offset, int length) {
    put(key, bytes, offset, length);
  }
}
