package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a {@link RecordFile} in order. Only the task's thread uses it.
 *
 * @param <T> the record type
 */
public interface RecordReader<T> extends Closeable {

  /**
   * Returns the byte offset at which the next record begins, or the file's length if there is no
   * next record.
   */
  long position();

  /** Returns the index of the next record among those that begin at the same byte offset. */
  default long index() {
    return 0;
  }

  /**
   * Reads the next record. The reader moves past the record even if it is bad.
   *
   * @return the record, or null for something that is not a record, such as an empty line
   * @throws BrokenRecordException if this record cannot be parsed, but the following ones can be
   *     read
   */
  @Nullable T next() throws IOException, BrokenRecordException;
}
