package io.cairn.cli.wanted;

import io.cairn.process.text.UrlPasswords;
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
record JobDifference(String what, String name, @Nullable String from, @Nullable String to) {
  boolean isEmpty() {
    return Objects.equals(from, to);
  }

  /** Returns a value without the password that it may have if it is a URL. */
  static @Nullable String shown(@Nullable String value) {
    return value == null ? null : UrlPasswords.hide(value);
  }

  /** Describes the difference in one line. */
  String line() {
    String old = shown(from);
    String now = shown(to);
    String change = Objects.equals(old, now) ? now + " (another password)" : old + " -> " + now;
    String values = old == null ? now + " (new)" : now == null ? old + " (removed)" : change;
    return "  %-12s%s%s".formatted(what, name.isEmpty() ? "" : name + ": ", values);
  }
}
