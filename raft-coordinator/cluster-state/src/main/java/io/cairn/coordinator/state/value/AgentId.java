package io.cairn.coordinator.state.value;

import java.util.regex.Pattern;

/** The configured name of an agent. It matches {@code [a-z0-9][a-z0-9-]{0,31}}. */
public record AgentId(String value) implements Comparable<AgentId> {
  private static final Pattern SYNTAX = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  /** Checks the syntax. */
  public AgentId {
    if (!isOne(value)) {
      throw new IllegalArgumentException(
          "agent id must match " + SYNTAX + ", is " + Text.cut(value, 64));
    }
  }

  /** Returns whether the text is a valid agent id. */
  public static boolean isOne(String text) {
    return SYNTAX.matcher(text).matches();
  }

  @Override
  public int compareTo(AgentId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
