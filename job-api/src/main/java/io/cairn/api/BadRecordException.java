package io.cairn.api;

/**
 * Thrown by the {@link Output} of a source for a record that cannot enter the job, for example
 * because it is null or has no timestamp. Nothing has seen the record, so the source may go on with
 * the next one. Failures of the operators behind the source are never of this type.
 *
 * <p>The message says what is wrong without quoting the record, so it may be shown to everybody.
 */
public final class BadRecordException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadRecordException(String reason) {
    super(reason);
  }

  /** The cause may quote the record. */
  public BadRecordException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
