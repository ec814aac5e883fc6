package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;

/**
 * The share of a file that one parallel instance of a source reads: the records that begin in
 * {@code [from, to)}. Together, the ranges of all instances cover the whole file except its header.
 * They do not overlap, so each record belongs to exactly one instance.
 *
 * @param from the first byte offset of the range
 * @param to the first byte offset after the range
 */
record FileRange(long from, long to) {

  static FileRange of(BlobInput file, long begin, int instance, int parallelism)
      throws IOException {
    long bytes = file.length() - begin;
    return new FileRange(
        begin + share(bytes, instance, parallelism),
        begin + share(bytes, instance + 1, parallelism));
  }

  private static long share(long bytes, int instance, int parallelism) {
    // The simpler bytes * instance / parallelism would overflow for large files.
    return bytes / parallelism * instance + bytes % parallelism * instance / parallelism;
  }
}
