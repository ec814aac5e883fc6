package io.cairn.flink.adapter.sql;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.secret.PlainSecrets;
import io.cairn.flink.adapter.sql.Statement.Token;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ConfigurationUtils;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.ResultKind;
import org.apache.flink.table.api.StatementSet;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.util.function.ThrowingConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the statements of scripts in one table environment. Each {@code INSERT}, each statement
 * set and each query is a job, which goes to the current execution environment. Only one thread may
 * use an instance.
 */
public final class SqlSession {
  /** So many nested parentheses fit on any thread's stack. */
  private static final int SAFE_DEPTH = 100;

  /** Matches the older form of SET and RESET, in which the key has no quotes. */
  private static final Pattern UNQUOTED =
      Pattern.compile("(?is)(?:RE)?SET\\s+([^'\\s=]+)(?:\\s*=\\s*(?:'([^']*)'|([^'\\s][^\\n]*)))?");

  private static final Pattern POSITION = Pattern.compile("line ([0-9]{1,9}), column [0-9]+");

  private final Configuration initial;
  private final Configuration settings;
  private final ThrowingConsumer<Configuration, IOException> beforeTables;
  private final Set<String> changed = new HashSet<>();

  /**
   * The copies of the settings that Flink's environments keep. The list is empty until a statement
   * needs the table environment.
   */
  private final List<Configuration> copies = new ArrayList<>();

  private @Nullable TableEnvironment tables;
  private @Nullable StatementSet openSet;

  /**
   * Creates a session.
   *
   * @param settings the settings with which the session begins, and to which RESET returns
   * @param beforeTables is called once, with the settings after the first SET statements
   */
  public SqlSession(
      Configuration settings, ThrowingConsumer<Configuration, IOException> beforeTables) {
    this.initial = new Configuration(settings);
    this.settings = new Configuration(settings);
    this.beforeTables = beforeTables;
  }

  /**
   * Executes scripts, each given by its name and its text, until a statement fails.
   *
   * @throws JobDefinitionException if a statement fails. The message begins with the script's name
   *     and the line. If Flink has failed, the message has nothing more, and the exception's cause
   *     has Flink's error.
   */
  public void run(List<Map.Entry<String, String>> scripts) {
    // What can be checked without Flink is checked before the first job starts.
    List<Map.Entry<String, Statement>> statements = new ArrayList<>();
    ClientStatements client = new ClientStatements(initial);
    for (Map.Entry<String, String> script : scripts) {
      List<Statement> own =
          StatementSplitter.split(script.getKey(), script.getValue()).stream()
              .takeWhile(statement -> !ClientStatements.quits(statement))
              .filter(statement -> !ClientStatements.isForTheTerminal(statement))
              .toList();
      checkStatementSets(script.getKey(), own);
      for (Statement statement : own) {
        Optional<String> refusal = client.refusal(statement);
        if (refusal.isPresent()) {
          throw new JobDefinitionException(
              script.getKey() + ":" + statement.line() + ": " + refusal.get());
        }
        checkSecrets(script.getKey(), statement);
        statements.add(Map.entry(script.getKey(), statement));
      }
    }
    for (Map.Entry<String, Statement> next : statements) {
      try {
        execute(next.getValue());
      } catch (IOException | RuntimeException | StackOverflowError e) {
        String place = next.getKey() + ":" + lineOf(next.getValue(), e);
        var failed =
            new JobDefinitionException(
                isTooDeep(next.getValue(), e)
                    ? place + ": the statement is nested too deeply for Flink; simplify it"
                    : place);
        failed.initCause(e);
        throw failed;
      }
    }
  }

  /** If the stack of Flink's parser overflows, Flink fails on that error's missing message. */
  private static boolean isTooDeep(Statement statement, Throwable failure) {
    return failure instanceof StackOverflowError
        || (failure instanceof NullPointerException && statement.depth() > SAFE_DEPTH);
  }

  private static void checkStatementSets(String name, List<Statement> statements) {
    Statement begin = null;
    for (Statement statement : statements) {
      String place = name + ":" + statement.line();
      if (statement.is("END")) {
        if (begin == null) {
          throw new JobDefinitionException(place + ": this END has no BEGIN STATEMENT SET");
        }
        begin = null;
      } else if (begin != null && !statement.beginsWith("INSERT")) {
        throw new JobDefinitionException(
            place + ": a statement set holds only INSERT statements; close it with END;");
      } else if (statement.is("BEGIN", "STATEMENT", "SET")) {
        begin = statement;
      }
    }
    if (begin != null) {
      throw new JobDefinitionException(
          "%s:%d: the statement set that begins here is not closed; end it with END;"
              .formatted(name, begin.line()));
    }
  }

  private void checkSecrets(String name, Statement statement) {
    if (!PlainSecrets.areAllowed(initial)) {
      for (Map.Entry<Token, Token> option : statement.options()) {
        String holder = name + ":" + option.getKey().line() + ": the statement";
        PlainSecrets.checkOption(holder, option.getKey().value(), option.getValue().value());
      }
    }
  }

  private void execute(Statement statement) throws IOException {
    if (statement.is("SET")) {
      printSettings();
    } else if (statement.beginsWith("SET")) {
      set(statement);
    } else if (statement.beginsWith("RESET")) {
      reset(statement);
    } else if (statement.is("BEGIN", "STATEMENT", "SET")) {
      openSet = tables().createStatementSet();
    } else if (openSet == null) {
      TableResult result = tables().executeSql(statement.inPlace());
      if (statement.isQuery()
          || (result.getJobClient().isEmpty()
              && result.getResultKind() == ResultKind.SUCCESS_WITH_CONTENT)) {
        result.print();
      }
    } else if (statement.is("END")) {
      openSet.execute();
      openSet = null;
    } else {
      openSet.addInsertSql(statement.inPlace());
    }
  }

  /** Prints on standard output, as Flink prints the answers of the other statements. */
  private void printSettings() {
    new TreeMap<>(ConfigurationUtils.hideSensitiveValues(settings.toMap()))
        .forEach(
            (key, value) ->
                new PrintWriter(System.out, true, StandardCharsets.UTF_8)
                    .printf("'%s' = '%s'%n", key, value));
  }

  private void set(Statement statement) {
    Matcher unquoted = UNQUOTED.matcher(statement.text());
    if (statement.tokens().size() == 4 && statement.options().size() == 1) {
      Map.Entry<Token, Token> option = statement.options().get(0);
      change(option.getKey().value(), option.getValue().value());
    } else if (unquoted.matches() && (unquoted.group(2) != null || unquoted.group(3) != null)) {
      change(unquoted.group(1), unquoted.group(unquoted.group(2) != null ? 2 : 3));
    } else {
      throw new JobDefinitionException("write a setting as SET 'key' = 'value';");
    }
  }

  private void reset(Statement statement) {
    List<Token> tokens = statement.tokens();
    Matcher unquoted = UNQUOTED.matcher(statement.text());
    List<String> keys;
    if (tokens.size() == 1) {
      keys = List.copyOf(changed);
    } else if (tokens.size() == 2 && tokens.get(1).isLiteral()) {
      keys = List.of(tokens.get(1).value());
    } else if (unquoted.matches() && !statement.text().contains("=")) {
      keys = List.of(unquoted.group(1));
    } else {
      throw new JobDefinitionException("write RESET 'key'; or RESET;");
    }
    keys.forEach(key -> change(key, initial.toMap().get(key)));
  }

  private void change(String key, @Nullable String value) {
    changed.add(key);
    List<Configuration> all = new ArrayList<>(copies);
    all.add(settings);
    for (Configuration one : all) {
      if (value == null) {
        one.removeKey(key);
      } else {
        one.setString(key, value);
      }
    }
  }

  /**
   * Returns the table environment, and creates it at the first call. It is created this late
   * because Flink reads some settings, such as the runtime mode, only at its creation.
   */
  private TableEnvironment tables() throws IOException {
    if (tables == null) {
      beforeTables.accept(settings);
      var streams = StreamExecutionEnvironment.getExecutionEnvironment(settings);
      tables =
          StreamTableEnvironment.create(
              streams, EnvironmentSettings.newInstance().withConfiguration(settings).build());
      copies.add(tables.getConfig().getConfiguration());
      // Flink has no method that removes a setting from an environment. But this getter returns the
      // environment's own mutable configuration.
      copies.add((Configuration) streams.getConfiguration());
    }
    return tables;
  }

  /**
   * Returns the line that Flink's message names, if that line is within the statement. Otherwise
   * returns the statement's first line.
   */
  private static int lineOf(Statement statement, Throwable failure) {
    Matcher position = POSITION.matcher(String.valueOf(failure.getMessage()));
    int line = position.find() ? Integer.parseInt(position.group(1)) : 0;
    int last = statement.tokens().get(statement.tokens().size() - 1).line();
    return line >= statement.line() && line <= last ? line : statement.line();
  }
}
