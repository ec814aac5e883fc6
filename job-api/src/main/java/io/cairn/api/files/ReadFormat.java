package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;

/**
 * How records lie in a file, for a {@link FileSource}. Immutable; used by many tasks at once.
 *
 * @param <T> the record type
 */
public interface ReadFormat<T> {

  /**
   * Reads what says how the file is written: its header, encoding, schema. The caller closes the
   * bytes.
   *
   * @throws IOException also if it is no file of this format; the message says so in a line
   */
  RecordFile<T> open(BlobInput bytes) throws IOException;

  /**
   * Makes another record of each.
   *
   * @param mapping what it throws makes the record a broken one, see {@link BrokenLines}
   */
  default <R> ReadFormat<R> as(Mapping<? super T, ? extends R> mapping) {
    return bytes -> new MappedFile<>(open(bytes), mapping);
  }

  /**
   * Makes a record of another.
   *
   * @param <T> what it was
   * @param <R> what it becomes
   */
  @FunctionalInterface
  interface Mapping<T, R> {
    /** Makes one; its exception's message says what is wrong with the other. */
    R apply(T record) throws Exception;
  }
}
