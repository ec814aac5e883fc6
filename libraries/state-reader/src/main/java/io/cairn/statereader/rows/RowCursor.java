package io.cairn.statereader.rows;

import java.io.IOException;

/** Visits rows in the order of their keys. Only one thread may use a cursor. */
public interface RowCursor {
  /** Moves to the next row, or to the first one. Returns false if there is none. */
  boolean next() throws IOException;

  /** Returns the key of the current row. The caller may keep the array, but not change it. */
  byte[] key();

  /** Returns the value of the current row. The caller may keep the array, but not change it. */
  byte[] value();

  /** Returns the length of the current row's value, even if the cursor reads only sizes. */
  default long valueBytes() {
    return value().length;
  }

  /** A cursor that can skip rows without reading them. */
  interface Seekable extends RowCursor {
    /**
     * Makes {@link #next} continue with the first row whose key is at least the given one. The key
     * must be greater than that of the current row.
     */
    void skipTo(byte[] key) throws IOException;
  }
}
