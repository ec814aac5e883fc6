package io.cairn.api.files;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link RecordReader} for a record that it cannot parse. The message says what is
 * wrong with the record. It is cut to one short line, and control characters are replaced.
 */
public final class BrokenRecordException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int MAX_CHARACTERS = 300;
  private static final int MAX_RECORD_CHARACTERS = 10_000;

  private String text = "";

  public BrokenRecordException(String message) {
    super(inOneLine(message));
  }

  /** Wraps the exception of a parser, and takes over its message. */
  public BrokenRecordException(Exception cause) {
    super(inOneLine(cause.getMessage()), cause);
  }

  /** Attaches the record's text as it is in the file, and returns this exception. */
  public BrokenRecordException in(String record) {
    text = record.substring(0, Math.min(record.length(), MAX_RECORD_CHARACTERS));
    return this;
  }

  /** Returns the record's text as it is in the file, or an empty string if it is not known. */
  public String text() {
    return text;
  }

  private static String inOneLine(@Nullable String message) {
    String visible = String.valueOf(message).replaceAll("\\p{Cntrl}", "?");
    return visible.length() <= MAX_CHARACTERS
        ? visible
        : visible.substring(0, MAX_CHARACTERS) + "…";
  }
}
