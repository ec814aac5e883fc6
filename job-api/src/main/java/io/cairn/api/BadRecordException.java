package io.cairn.api;

/**
 * Thrown by the {@link Output} of a source for a record that cannot enter the job, for example
 * because the record is null or has no timestamp. No operator has seen the record, so the source
 * may continue with the next one. Failures of downstream operators never have this type.
 *
 * <p>The message says what is wrong without quoting the record. It is therefore safe to show to any
 * user who may view the cluster's status.
 */
public final class BadRecordException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadRecordException(String reason) {
    super(reason);
  }

  /** Creates the exception with a cause. Unlike the reason, the cause may quote the record. */
  public BadRecordException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
