package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads records in the order of the file. Of the task's thread.
 *
 * @param <T> the record type
 */
public interface RecordReader<T> extends Closeable {

  /**
   * Returns the byte offset at which the next record begins, or the file's length if there is no
   * next record. Every reader must override this method. The default only serves readers that were
   * written for an earlier release and override its former name.
   */
  default long position() {
    return octet();
  }

  /** How many records that begin at the same byte come before the next one. */
  default long index() {
    return 0;
  }

  /**
   * Reads the next record and goes on to the one after it, also when it is broken.
   *
   * @return null for what is no record, as an empty line
   * @throws BrokenRecordException if it cannot be understood, but what follows it can be read
   */
  @Nullable T next() throws IOException, BrokenRecordException;

  /**
   * The former name of {@link #position}.
   *
   * @deprecated use {@link #position}
   */
  @Deprecated(since = "0.4.0")
  default long octet() {
    return position();
  }
}
