package io.cairn.cli.output;

/** The output formats that the option {@code -o} offers. */
public enum Format {
  /** Text for people. On a terminal, it is wrapped to the terminal's width. */
  TABLE,
  /**
   * Like {@link #TABLE}, but with additional columns and absolute times. The text is never wrapped.
   */
  WIDE,
  /** JSON for programs. */
  JSON,
  /** YAML with the same content as the JSON. */
  YAML;

  /** Returns whether this format is meant to be parsed by a program. */
  public boolean isForPrograms() {
    return this == JSON || this == YAML;
  }
}
