package io.cairn.process.failpoint;

/**
 * Thrown to inject a fault at a {@link Failpoint}, when a test has assigned the action {@code
 * throw} to that place in the code.
 */
public final class FailpointException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  FailpointException(Failpoint at) {
    super("failpoint " + at.kebab());
  }
}
