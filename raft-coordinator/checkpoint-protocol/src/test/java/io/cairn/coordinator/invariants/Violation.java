package io.cairn.coordinator.invariants;

import com.google.errorprone.annotations.FormatMethod;

/** A broken invariant. */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1L;

  /** Creates a violation whose message begins with the name of the invariant. */
  public Violation(String message) {
    super(message);
  }

  /** Throws unless the condition holds. The message is formatted only then. */
  @FormatMethod
  public static void unless(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new Violation(String.format(format, values));
    }
  }
}
