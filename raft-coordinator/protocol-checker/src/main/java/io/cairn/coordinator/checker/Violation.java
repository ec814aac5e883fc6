package io.cairn.coordinator.checker;

import com.google.errorprone.annotations.FormatMethod;

/** A broken invariant. */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1L;

  Violation(String message) {
    super(message);
  }

  /** Throws unless the condition holds. The message is formatted only then. */
  @FormatMethod
  static void unless(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new Violation(String.format(format, values));
    }
  }
}
