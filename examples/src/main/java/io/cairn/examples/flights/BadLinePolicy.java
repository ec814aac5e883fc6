package io.cairn.examples.flights;

/** What to do about a line of the input that cannot be parsed as a flight. */
public enum BadLinePolicy {
  /** The line is counted and left out. */
  SKIP,

  /** The file is refused, with the number of the line and the reason. */
  FAIL
}
