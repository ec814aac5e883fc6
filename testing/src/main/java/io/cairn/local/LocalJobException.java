package io.cairn.local;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a {@link LocalJob} fails. The message names the task and its error. The cause is a
 * copy of the exception that the task has thrown, with its stack trace. For a Flink job, the cause
 * is the exception itself.
 */
public final class LocalJobException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Whether the job's code forbids a restart. */
  final boolean fatal;

  LocalJobException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  LocalJobException(String message, @Nullable Throwable cause, boolean fatal) {
    super(message, cause);
    this.fatal = fatal;
  }
}
