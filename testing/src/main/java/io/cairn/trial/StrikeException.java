package io.cairn.trial;

/** Ends the call in which a task has died. Without a stack: it is nobody's fault. */
final class StrikeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  StrikeException(Strike strike) {
    super("on purpose: " + strike, null, false, false);
  }
}
