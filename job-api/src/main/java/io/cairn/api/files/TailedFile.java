package io.cairn.api.files;

/**
 * The read position in one file of a log that a source follows, as checkpoints store it. The
 * fingerprints identify the file by its content, even after a rotation has renamed it. The field
 * names of this class are part of the stored schema.
 *
 * @param log the name of the log, which decides which task reads the file
 * @param name the file's name when it was last seen
 * @param start the fingerprint of the first bytes of the content
 * @param startBytes how many bytes that fingerprint covers
 * @param read how many bytes of the content have been read, or {@link #ALL} once a compressed file
 *     has been read completely
 * @param end the fingerprint of the last bytes that were read. It is unknown while a compressed
 *     file is only partly read.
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

  /**
   * Returns a copy that has been read up to an offset. The fingerprint is that of the bytes just
   * before the offset.
   */
  TailedFile readTo(long offset, long fingerprint) {
    return new TailedFile(log, name, start, startBytes, offset, fingerprint, packed);
  }

  /**
   * Returns a copy whose start fingerprint is computed from the given first bytes. When a short
   * file has grown, the fingerprint can thus cover more bytes.
   */
  TailedFile beginning(byte[] begin) {
    long now = Fingerprint.of(begin, 0, begin.length);
    return new TailedFile(log, name, now, begin.length, read, end, packed);
  }
}
