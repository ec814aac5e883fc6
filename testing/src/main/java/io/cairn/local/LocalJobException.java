package io.cairn.local;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a {@link LocalJob} fails. The message names the task and its error. The cause is a
 * copy of the exception that the task has thrown, with its stack trace.
 */
public final class LocalJobException extends Exception {
  private static final long serialVersionUID = 1L;

  LocalJobException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
