package io.cairn.nexmark;

/**
 * A checksum of a set of rows. It depends neither on the order of the rows, nor on rows that were
 * added and later retracted.
 *
 * @param rows the number of rows
 * @param sum the sum of the rows' hashes
 */
record Digest(long rows, long sum) {
  /** The digest of no rows. */
  static final Digest EMPTY = new Digest(0, 0);

  /**
   * Scrambles a hash, so that exchanging values between two rows changes the sum of their hashes.
   */
  static long mix(long hash) {
    long spread = (hash + 1) * 0x9e3779b97f4a7c15L;
    return spread ^ (spread >>> 29);
  }
}
