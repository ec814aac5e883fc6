package io.cairn.api.files;

import java.io.IOException;

/**
 * A file whose records can be read from any byte on, so that several tasks share it. Of the task's
 * thread.
 *
 * <p>Each record begins at a byte; those of one block may share theirs, and are told apart by their
 * index. Where a record begins depends on the file alone, not on where reading has begun.
 *
 * @param <T> the record type
 */
public interface RecordFile<T> {

  /** The byte at which the first record begins, if there is any. */
  long begin();

  /** Reads from the first record on that begins at this byte or later. */
  RecordReader<T> from(long octet) throws IOException;

  /** Reads on from where another reader of the same file has stood. */
  RecordReader<T> at(long octet, long index) throws IOException;

  /** The number of the line in which a record begins, as an editor shows it; 0 without lines. */
  long lineOf(long octet) throws IOException;
}
