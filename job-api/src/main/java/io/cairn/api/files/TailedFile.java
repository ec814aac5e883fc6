package io.cairn.api.files;

/**
 * How far a file of a log is read, as a checkpoint has it. The file is known again by its content,
 * whatever its name is then.
 *
 * @param log the name of the log, by which instances share them
 * @param name of the file when it was seen last
 * @param startBytes so many bytes at its start have the fingerprint {@code start}
 * @param read bytes of its content; {@link #ALL}: those of a packed file
 * @param end fingerprint of the last bytes that were read; unknown in the middle of a packed file
 * @param packed fingerprint of the packed file; unknown if it is not packed
 */
record TailedFile(
    String log, String name, long start, int startBytes, long read, long end, long packed) {
  static final long ALL = Long.MAX_VALUE;

  /**
   * One of which nothing is read.
   *
   * @param begin its first bytes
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

  TailedFile packedAs(long print) {
    return new TailedFile(log, name, start, startBytes, read, Fingerprint.UNKNOWN, print);
  }

  /** Read so far. */
  TailedFile readTo(long octet, long print) {
    return new TailedFile(log, name, start, startBytes, octet, print, packed);
  }

  /** Of which more of the beginning is there now. */
  TailedFile beginning(byte[] begin) {
    long now = Fingerprint.of(begin, 0, begin.length);
    return new TailedFile(log, name, now, begin.length, read, end, packed);
  }
}
