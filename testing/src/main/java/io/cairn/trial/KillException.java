package io.cairn.trial;

/** Ends the call in which a trial has killed a task. It has no stack trace, as it is no error. */
final class KillException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  KillException(Kill kill) {
    super("on purpose: " + kill, null, false, false);
  }
}
