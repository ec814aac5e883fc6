package io.cairn.cli.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.cli.CliException;
import io.cairn.cli.offline.DeleteCommand;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.StringJoiner;
import org.duckdb.DuckDBDriver;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code cairn state} in this process. */
final class StateCli {
  private StateCli() {}

  /** Returns what the command has printed to both streams. */
  static String run(int exitCode, Object... words) {
    Result result = attempt(words);
    assertEquals(exitCode, result.exitCode(), () -> List.of(words) + ": " + result.output());
    return result.output();
  }

  record Result(int exitCode, String output) {}

  /** Runs {@code cairn checkpoint delete}, and confirms it. */
  static String delete(int exitCode, Object... words) {
    Result result = execute("delete", List.of(words), "--yes");
    assertEquals(exitCode, result.exitCode(), result::output);
    return result.output();
  }

  static Result attempt(Object... words) {
    return execute("state", words);
  }

  private static Result execute(String command, Object... words) {
    List<String> arguments = new ArrayList<>(List.of(command));
    for (Object word : words) {
      if (word instanceof List<?> several) {
        several.forEach(one -> arguments.add(one.toString()));
      } else {
        arguments.add(word.toString());
      }
    }
    StringWriter output = new StringWriter();
    PrintWriter both = new Screen(output, false);
    CommandLine line = new CommandLine(CommandSpec.create().name("cairn"));
    line.addSubcommand("state", StateCommand.class);
    line.addSubcommand("delete", DeleteCommand.class);
    KeyOption.rename(Objects.requireNonNull(line.getSubcommands().get("state")));
    line.setOut(both).setErr(both).setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionExceptionHandler(
        (thrown, failed, parsed) -> {
          if (thrown instanceof CliException refusal) {
            both.println(refusal.getMessage());
            return refusal.exitCode();
          }
          throw new AssertionError(arguments.toString(), thrown);
        });
    int code = line.execute(arguments.toArray(String[]::new));
    return new Result(code, output.toString());
  }

  /** Returns the answer of a command that succeeds. */
  static JsonNode json(Object... words) throws IOException {
    Object[] all = Arrays.copyOf(words, words.length + 1);
    all[words.length] = "--output=json";
    return parse(run(ExitCode.OK, all));
  }

  static JsonNode parse(String printed) throws IOException {
    // A slow machine may have printed lines of progress first.
    return new ObjectMapper().readTree(printed.replaceAll("(?m)^\\w+ \\[[#.]+].*\n", ""));
  }

  static void assertSays(String output, String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> part + " is not in: " + output);
    }
  }

  /** Runs a statement in DuckDB, and returns its rows with the cells joined by spaces. */
  static List<String> duckDb(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
        Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet result = statement.getResultSet()) {
          while (result.next()) {
            StringJoiner row = new StringJoiner(" ");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
              row.add(result.getString(i));
            }
            rows.add(row.toString());
          }
        }
      }
    }
    return rows;
  }
}
