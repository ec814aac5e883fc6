package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;

/**
 * A file format that a {@link FileSource} can read. Implementations must be immutable, because many
 * tasks use them at once. A format that knows its record type should also implement {@link
 * io.cairn.api.TypedInput}.
 *
 * @param <T> the record type
 */
public interface ReadFormat<T> {

  /**
   * Opens a file and reads its header, encoding or schema. The caller closes the input.
   *
   * @throws IOException if the file cannot be read or has another format. The message says so in
   *     one line.
   */
  RecordFile<T> open(BlobInput bytes) throws IOException;

  /**
   * Returns a format that converts each record with a function.
   *
   * @param mapping the function. If it throws an exception, the record is a bad record.
   */
  default <R> ReadFormat<R> as(Mapping<? super T, ? extends R> mapping) {
    return bytes -> new MappedFile<>(open(bytes), mapping);
  }

  /**
   * Converts a record.
   *
   * @param <T> the type of the record in the file
   * @param <R> the type of the result
   */
  @FunctionalInterface
  interface Mapping<T, R> {
    /** Returns the converted record, or throws an exception that says what is wrong with it. */
    R apply(T record) throws Exception;
  }
}
