package io.cairn.api.files;

/**
 * How far one file of a tailed log has been read, as checkpoints store it. The fingerprints
 * identify the file by its content, whatever its name is later. The names of the components are
 * part of the stored schema.
 *
 * @param log the name of the log, which decides which instance reads the file
 * @param name the file's name when it was last seen
 * @param start the fingerprint of the first bytes of the content
 * @param startBytes how many bytes that fingerprint covers
 * @param read how many bytes of the content have been read, or {@link #ALL} at the end of a
 *     compressed file
 * @param end the fingerprint of the last bytes that were read. It is unknown in the middle of a
 *     compressed file.
 * @param packed the fingerprint of the compressed bytes. It is unknown if the file is uncompressed.
 */
record TailedFile(
    String log, String name, long start, int startBytes, long read, long end, long packed) {
  static final long ALL = Long.MAX_VALUE;

  /**
   * Returns the position at the start of a new file.
   *
   * @param begin the first bytes of its content
   */
  static TailedFile fresh(String log, String name, byte[] begin, long packed) {
    long start = Fingerprint.of(begin, 0, begin.length);
    return new TailedFile(log, name, start, begin.length, 0, Fingerprint.of(begin, 0, 0), packed);
  }

  TailedFile named(String now) {
    return new TailedFile(log, now, start, startBytes, read, end, packed);
  }

  TailedFile ofLog(String other) {
    return new TailedFile(other, name, start, startBytes, read, end, packed);
  }

  TailedFile compressedAs(long fingerprint) {
    return new TailedFile(log, name, start, startBytes, read, Fingerprint.UNKNOWN, fingerprint);
  }

  /** Returns the position at an offset, given the fingerprint of the bytes just before it. */
  TailedFile readTo(long offset, long fingerprint) {
    return new TailedFile(log, name, start, startBytes, offset, fingerprint, packed);
  }

  /** Returns a copy whose start fingerprint covers these first bytes, for a file that has grown. */
  TailedFile beginning(byte[] begin) {
    long now = Fingerprint.of(begin, 0, begin.length);
    return new TailedFile(log, name, now, begin.length, read, end, packed);
  }
}
