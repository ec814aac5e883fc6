package io.cairn.coordinator.alarm;

import java.util.Locale;

/** How much harm an alarm indicates. */
public enum Severity {
  /** Users are not affected yet, but one more failure would affect them. */
  WARNING,
  /** Users are affected now. */
  CRITICAL;

  /** Returns the name that the HTTP API uses. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
