package io.cairn.api.files;

import java.io.IOException;
import java.io.OutputStream;

/**
 * How records are written to files, for a {@link TransactionalFileSink}. Immutable; used by many
 * tasks at once.
 *
 * @param <T> the record type
 */
public interface WriteFormat<T> {

  /** How names of such files end: small letters and digits, without a dot. */
  String extension();

  /** Grows when files get columns of other types than before. */
  default int version() {
    return 1;
  }

  /**
   * The same records with the columns of an older version. A job goes on with those that it has
   * begun with, so that all files of its directory are alike.
   */
  default WriteFormat<T> ofVersion(int version) {
    return this;
  }

  /**
   * Begins a file.
   *
   * @param bytes closed by the caller
   */
  RecordWriter<T> begin(OutputStream bytes) throws IOException;
}
