package io.cairn.benchmarks.report;

import java.util.Locale;

/** A lower or upper bound that a metric should meet. */
public record Target(Sense sense, double bound) {
  /** Whether the bound is a lower or an upper one. */
  public enum Sense {
    AT_LEAST,
    AT_MOST
  }

  /** Returns a target that is reached by {@code bound} or more. */
  public static Target atLeast(double bound) {
    return new Target(Sense.AT_LEAST, bound);
  }

  /** Returns a target that is reached by {@code bound} or less. */
  public static Target atMost(double bound) {
    return new Target(Sense.AT_MOST, bound);
  }

  /** Returns whether a value reaches the target. NaN reaches no target. */
  public boolean reachedBy(double value) {
    return sense == Sense.AT_LEAST ? value >= bound : value <= bound;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%s %s", sense == Sense.AT_LEAST ? ">=" : "<=", digits(bound));
  }

  /**
   * Formats a number for display, with about four significant digits and with thousands separators.
   */
  static String digits(double value) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    double size = Math.abs(value);
    String form =
        size >= 1000 || value == Math.rint(value) ? "%,.0f" : size >= 10 ? "%.1f" : "%.3f";
    return String.format(Locale.ROOT, form, value);
  }
}
