package io.cairn.flink.adapter.sql;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.flink.configuration.Configuration;

/**
 * Knows the statements that only Flink's SQL client executes, and those that need a part of Flink
 * that does not run. They are refused before the first statement of a script runs.
 */
final class ClientStatements {
  private static final String MODE = "execution.runtime-mode";

  private static final List<Refusal> REFUSALS =
      List.of(
          new Refusal(
              "(CREATE( OR ALTER)?|ALTER|DROP) MATERIALIZED TABLE",
              "nothing would refresh a materialized table;"
                  + " create an ordinary table, and fill it with INSERT"),
          new Refusal("SHOW JOBS", "SHOW JOBS needs Flink's gateway; run 'cairn job list'"),
          new Refusal(
              "DESC(RIBE)? JOB '", "DESCRIBE JOB needs Flink's gateway; run 'cairn job show'"),
          new Refusal(
              "STOP JOB",
              "STOP JOB needs Flink's gateway; run 'cairn job stop' or 'cairn job cancel'"),
          new Refusal("REMOVE JAR", "a jar cannot be removed; leave out its ADD JAR"),
          new Refusal("UPDATE|ANALYZE TABLE", "the statement needs batch mode; run it on Flink"));

  private record Refusal(String beginning, String reason) {}

  private boolean batch;
  private boolean hasTables;

  ClientStatements(Configuration settings) {
    batch = settings.getString(MODE, "").equalsIgnoreCase("batch");
  }

  /** Returns whether nothing that follows the statement is executed. */
  static boolean quits(Statement statement) {
    return statement.is("QUIT") || statement.is("EXIT");
  }

  /** Returns whether the statement concerns only the terminal of Flink's client. */
  static boolean isForTheTerminal(Statement statement) {
    return statement.is("CLEAR") || statement.is("HELP");
  }

  /** Takes the next statement, and returns why it is refused, if it is. */
  Optional<String> refusal(Statement statement) {
    String words =
        statement.tokens().stream()
            .limit(6)
            .map(token -> token.isLiteral() ? "'" : token.text().toUpperCase(Locale.ROOT))
            .collect(Collectors.joining(" ", "", " "));
    for (Refusal refusal : REFUSALS) {
      if (words.matches("(?s)(" + refusal.beginning() + ") .*")) {
        return Optional.of(refusal.reason());
      }
    }
    String text = statement.text().toLowerCase(Locale.ROOT);
    if (statement.beginsWith("SET") || statement.beginsWith("RESET")) {
      boolean wasBatch = batch;
      batch = text.contains(MODE) ? text.contains("batch") : batch && !statement.is("RESET");
      return batch && !wasBatch && hasTables ? refusalOfBatch() : Optional.empty();
    }
    hasTables = true;
    boolean startsJob = statement.isQuery() || words.matches("(?s)(INSERT|EXECUTE|BEGIN) .*");
    return batch && startsJob ? refusalOfBatch() : Optional.empty();
  }

  private static Optional<String> refusalOfBatch() {
    return Optional.of(
        "Cairn has no batch mode; set " + MODE + " to STREAMING, which also reads bounded input");
  }
}
