package io.cairn.api;

/**
 * Thrown by the {@link Output} of a source for a record that cannot enter the job, for example
 * because it is null or has no timestamp. No operator has seen the record, so the source may
 * continue with the next one. Failures of downstream operators never have this type.
 *
 * <p>The message says what is wrong without quoting the record, so every viewer of the cluster may
 * see it.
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
