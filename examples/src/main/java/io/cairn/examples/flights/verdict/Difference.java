package io.cairn.examples.flights.verdict;

import java.util.Locale;

/**
 * One difference between the committed output and the expected output.
 *
 * @param detail names the key and the line
 */
public record Difference(Kind kind, String detail) {

  /** The kinds of differences. */
  public enum Kind {
    /** An expected line is missing, so input was lost. */
    MISSING,
    /** A line appears more than once, so output was committed twice. */
    DUPLICATE,
    /** A line is not expected, so input was counted twice or a value is wrong. */
    UNEXPECTED,
    /** A running total is not the previous one plus the delay, so state and output disagree. */
    BROKEN_CHAIN,
    /** The final line of a key has other values than expected, so the final state is wrong. */
    FINAL_MISMATCH;

    /** Returns the name for messages, such as {@code broken chain}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  @Override
  public String toString() {
    return kind.word() + ": " + detail;
  }
}
