package io.cairn.trial;

/**
 * Aborts the call in which a trial has killed a task. It has no stack trace, because the kill is
 * intentional.
 */
final class KillException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  KillException(Kill kill) {
    super("killed on purpose: " + kill, null, false, false);
  }
}
