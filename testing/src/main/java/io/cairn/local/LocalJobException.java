package io.cairn.local;

import org.jspecify.annotations.Nullable;

/**
 * A job has failed: the message names the task and what it threw, the cause is a copy of that with
 * its stack.
 */
public final class LocalJobException extends Exception {
  private static final long serialVersionUID = 1L;

  LocalJobException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
