package io.cairn.cli.admin;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One difference between the job that runs and the job that a user wants.
 *
 * @param what the kind of thing that differs, such as {@code jar} or {@code setting}
 * @param name which argument, setting or operator differs; empty for the other kinds
 * @param from the present value, or null if there is none
 * @param to the wanted value, or null if there is to be none
 */
record Difference(String what, String name, @Nullable String from, @Nullable String to) {
  boolean isEmpty() {
    return Objects.equals(from, to);
  }

  /** Describes the difference in one line. */
  String line() {
    String values =
        from == null ? to + " (new)" : to == null ? from + " (removed)" : from + " -> " + to;
    return "  %-12s%s%s".formatted(what, name.isEmpty() ? "" : name + ": ", values);
  }
}
