package io.cairn.api.files;

import java.io.IOException;

/**
 * An open file whose records can be read starting at any byte offset, so that several tasks can
 * share the file. A {@link ReadFormat} creates an instance, and only the task's thread uses it.
 *
 * <p>Each record has a byte offset at which it begins. Some formats store records in blocks. The
 * records of a block may then share one offset, and are told apart by an <em>index</em>. A record's
 * offset must depend only on the file, not on where reading began.
 *
 * @param <T> the record type
 */
public interface RecordFile<T> {

  /** Returns the byte offset at which the first record begins, if the file has any records. */
  long begin();

  /** Returns a reader that starts with the first record that begins at this offset or later. */
  RecordReader<T> from(long offset) throws IOException;

  /**
   * Returns a reader that continues where an earlier reader of this file stopped. The arguments are
   * that reader's position and index.
   */
  RecordReader<T> at(long offset, long index) throws IOException;

  /** Returns the line number of the record at this offset, or 0 if the format has no lines. */
  long lineOf(long offset) throws IOException;
}
