package io.cairn.coordinator.http;

import io.cairn.process.text.PrivateText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Marks the literals in the plan of a SQL job as {@link PrivateText private}, because they may be a
 * salt or a customer's number. This class has no side effects.
 *
 * <p>Flink prints a plan for people, so the end of a literal cannot be found reliably: a column's
 * name may have a quote, and a partition's value has none. A line is therefore private from its
 * first literal to its end.
 */
public final class PlanLiterals {
  /** Matches the beginning of an operator's details, as in {@code Calc(select=[}. */
  private static final Pattern DETAILS = Pattern.compile("\\(\\w+=\\[");

  /** Matches the beginning of a string, a number, a row of values or a partition. */
  private static final Pattern LITERAL = Pattern.compile("_UTF-|['\"{]|(?<![\\w$])-?\\d");

  private PlanLiterals() {}

  /** Returns an operator's description with marks, or unchanged if it has no literal. */
  public static String marked(String description) {
    return Stream.of(description.split("\n", -1))
        .map(PlanLiterals::markedLine)
        .collect(Collectors.joining("\n"));
  }

  private static String markedLine(String line) {
    Matcher details = DETAILS.matcher(line);
    Matcher literal = LITERAL.matcher(line);
    return details.find() && literal.find(details.end())
        ? PrivateText.of(line, List.of(0, literal.start()))
        : line;
  }
}
