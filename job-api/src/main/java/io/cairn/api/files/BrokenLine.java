package io.cairn.api.files;

/**
 * A bad record that a source has sent to a side output, as {@link FileReading#brokenRecordsTo}
 * requests. New jobs use {@link io.cairn.api.DeadLetter} instead.
 *
 * @param file the file that contains the record
 * @param octet the byte offset at which the record begins; {@link #position} returns the same
 * @param text the record as it is in the file, as far as that is known, up to 10,000 characters
 * @param reason what is wrong with the record
 * @deprecated use {@link io.cairn.api.DeadLetter}
 */
@Deprecated(since = "0.4.0")
public record BrokenLine(String file, long octet, String text, String reason) {
  static final int MAX_CHARACTERS = 10_000;

  /** Returns the byte offset at which the record begins, or the offset of a Kafka message. */
  public long position() {
    return octet;
  }
}
