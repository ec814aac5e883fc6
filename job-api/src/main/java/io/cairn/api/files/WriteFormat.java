package io.cairn.api.files;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A file format that a {@link TransactionalFileSink} can write. Implementations must be immutable,
 * because many tasks use them at once.
 *
 * @param <T> the record type
 */
public interface WriteFormat<T> {

  /**
   * Returns the file name extension without a dot. It consists of lower-case letters and digits.
   */
  String extension();

  /** Returns the format's version, which increases when the types of the written columns change. */
  default int version() {
    return 1;
  }

  /**
   * Returns a format that writes the same records with the columns of an older version. A job keeps
   * the version with which it began, so that all files in its directory have the same columns.
   */
  default WriteFormat<T> ofVersion(int version) {
    return this;
  }

  /**
   * Begins a file, and returns the writer for its records.
   *
   * @param bytes the file's stream, which the caller closes
   */
  RecordWriter<T> begin(OutputStream bytes) throws IOException;
}
