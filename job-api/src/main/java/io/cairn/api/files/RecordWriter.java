package io.cairn.api.files;

import java.io.IOException;

/**
 * Writes the records of one file. A {@link WriteFormat} creates it. Only one thread uses it.
 *
 * @param <T> the record type
 */
public interface RecordWriter<T> {

  void write(T record) throws IOException;

  /** Completes the file, for example by writing a footer. No record is written afterwards. */
  void finish() throws IOException;
}
