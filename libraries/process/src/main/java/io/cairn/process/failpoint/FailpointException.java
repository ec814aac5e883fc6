package io.cairn.process.failpoint;

/** Thrown by a failpoint whose action is {@code throw}. */
public final class FailpointException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FailpointException(Failpoint at) {
    super("failpoint " + at.kebab());
  }
}
