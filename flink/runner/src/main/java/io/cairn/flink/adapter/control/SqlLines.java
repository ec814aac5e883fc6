package io.cairn.flink.adapter.control;

import java.util.regex.Pattern;

/** Compares the lines that two plans of SQL have for an operator with keyed state. */
final class SqlLines {
  /** The setting with which a user keeps the state of an operator whose line has changed. */
  static final String ALLOW = "cairn.allow-changed-state";

  private static final Pattern LINE = Pattern.compile("[A-Z]\\w*\\(\\w+=\\[.*");

  /** Matches the name of a result, which is not stored. A cast ends with a parenthesis. */
  private static final Pattern ALIAS = Pattern.compile(" AS [\\w$]+(?=[,\\]])");

  private SqlLines() {}

  /** Returns whether both descriptions are lines of SQL that differ in more than result names. */
  static boolean differ(String before, String now) {
    return LINE.matcher(before).matches()
        && LINE.matcher(now).matches()
        && !withoutAliases(before).equals(withoutAliases(now));
  }

  private static String withoutAliases(String line) {
    return ALIAS.matcher(line).replaceAll("");
  }
}
