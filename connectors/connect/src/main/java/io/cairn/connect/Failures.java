package io.cairn.connect;

import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the exceptions of a connector, and turns them into readable error messages. A
 * connector's exceptions may quote its settings, and anyone who may view the cluster can see a
 * failure with all its causes. So the original exceptions are never passed on. Only their text is,
 * with the passwords removed. This class is immutable.
 */
final class Failures {
  private static final int MAX_CAUSES = 12;
  private static final int MAX_CHARACTERS = 900;

  /** A password shorter than this is hidden only where it appears as a whole word. */
  private static final int SHORT_PASSWORD = 6;

  private static final String HIDDEN = "***";

  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i).*(password|passwd|secret|token|jaas\\.config|api[._]?key|\\.pwd)$");

  private static final Pattern SECRET_PARAMETER =
      Pattern.compile("(?i)((?:password|pwd|secret|token)=)(\"[^\"]*\"|'[^']*'|[^&;\\s]+)");

  /**
   * Matches the password in {@code scheme://user:password@host} and in Oracle's {@code
   * thin:user/password@host}.
   */
  private static final Pattern SECRET_IN_ADDRESS =
      Pattern.compile("(://[^/:@\\s]*:|:(?:thin|oci):[^/@\\s]+/)\\S+(?=@)");

  /** Matches the passages in which PostgreSQL's driver quotes the values of a row. */
  private static final Pattern ROW_DETAIL =
      Pattern.compile("(?s)(Batch entry \\d+ .*? was aborted: |\\s+(Detail|Where): .*)");

  /** Matches the details that follow that driver's message, whatever language their labels have. */
  private static final Pattern LABELED_DETAIL =
      Pattern.compile("(?s)\\n  (?!Hint:|Position:)\\S[^:\\n]{0,30}: .*");

  /**
   * The SQLSTATEs of a lost connection, a conflict, a lack of resources, a shutdown and a
   * switchover.
   */
  private static final List<String> TRANSIENT_STATES = List.of("08", "40", "53", "57P0", "25006");

  /** The SQLSTATEs of a refused login, a missing database, and a missing object or privilege. */
  private static final List<String> PERMANENT_STATES = List.of("08004", "28", "3D", "42");

  /** The SQLSTATEs of a value that does not fit its column, and of a violated constraint. */
  private static final List<String> RECORD_STATES = List.of("22", "23");

  /**
   * The advice for a value that Debezium cannot convert. For example, PostgreSQL does not log a
   * large (TOAST) value that an update leaves unchanged. Debezium normally substitutes a
   * placeholder, but it has none for types such as {@code float8[]}.
   */
  private static final String UNCONVERTIBLE =
      "; if that is an unchanged large value, give the table REPLICA IDENTITY FULL; to continue,"
          + " leave the column out (column.exclude.list) or accept NULL as its value ("
          + DebeziumSettings.CONVERSION_FAILURES
          + "=warn)";

  private final List<Pattern> passwords;

  /**
   * Creates an instance that hides the passwords among the given settings.
   *
   * @param secretNames the settings that the job has passed as secrets; they are hidden regardless
   *     of their names
   */
  Failures(Map<String, String> settings, Set<String> secretNames) {
    passwords =
        settings.entrySet().stream()
            .filter(
                s -> secretNames.contains(s.getKey()) || SECRET_NAME.matcher(s.getKey()).matches())
            .map(Map.Entry::getValue)
            .filter(value -> !value.isBlank())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Failures::patternOf)
            .toList();
  }

  private static Pattern patternOf(String password) {
    String quoted = Pattern.quote(password);
    return Pattern.compile(
        password.length() < SHORT_PASSWORD ? "(?<!\\w)" + quoted + "(?!\\w)" : quoted);
  }

  /**
   * Returns whether a retry may help, because the connector says so or its server is unreachable.
   */
  static boolean isTransient(Throwable thrown) {
    if (isPermanent(thrown)) {
      return false;
    }
    return state(thrown, TRANSIENT_STATES).isPresent()
        || chain(thrown).stream()
            .anyMatch(
                cause ->
                    cause instanceof RetriableException
                        || cause instanceof org.apache.kafka.common.errors.RetriableException
                        || cause instanceof SocketException
                        || cause instanceof SocketTimeoutException
                        || cause instanceof UnknownHostException);
  }

  /**
   * Returns whether an error will persist until someone changes a setting, a privilege or the job's
   * jar.
   */
  static boolean isPermanent(Throwable thrown) {
    return state(thrown, PERMANENT_STATES).isPresent()
        || chain(thrown).stream()
            .anyMatch(
                cause ->
                    cause instanceof ConfigException
                        || cause instanceof LinkageError
                        || String.valueOf(cause.getMessage()).contains("No suitable driver"));
  }

  /**
   * If a record's content has caused the error, returns a short name for the kind of error.
   * Otherwise returns nothing. The name contains no values of the record.
   */
  static Optional<String> ofRecord(Throwable thrown) {
    if (isTransient(thrown) || isPermanent(thrown)) {
      return Optional.empty();
    }
    boolean ofData = chain(thrown).stream().anyMatch(DataException.class::isInstance);
    return state(thrown, RECORD_STATES)
        .map(state -> "SQLSTATE " + state)
        .or(() -> ofData ? Optional.of("DataException") : Optional.empty());
  }

  private static Optional<String> state(Throwable thrown, List<String> prefixes) {
    for (Throwable cause : chain(thrown)) {
      String state = cause instanceof SQLException sql ? sql.getSQLState() : null;
      if (state != null && prefixes.stream().anyMatch(state::startsWith)) {
        return Optional.of(state);
      }
    }
    return Optional.empty();
  }

  static List<Throwable> chain(Throwable thrown) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable at = thrown; at != null && chain.size() < MAX_CAUSES; at = at.getCause()) {
      chain.add(at);
    }
    return chain;
  }

  /** Returns the messages of an exception and its causes in one line, without passwords. */
  String describe(Throwable thrown) {
    List<String> parts = new ArrayList<>();
    for (Throwable cause : chain(thrown)) {
      String message = cause.getMessage();
      if (cause.getCause() != null && cause.getCause().toString().equals(message)) {
        continue; // This exception only wraps its cause.
      }
      String part =
          message == null || cause instanceof Error || cause instanceof UnknownHostException
              ? cause.toString()
              : message;
      String shown = hide(withoutRows(cause, part)).replaceFirst("\\.$", "");
      if (parts.stream().noneMatch(earlier -> earlier.contains(shown))) {
        parts.add(shown);
      }
    }
    String line = String.join(": ", parts);
    return line.length() > MAX_CHARACTERS ? line.substring(0, MAX_CHARACTERS) + "…" : line;
  }

  /** Removes the values that PostgreSQL's driver quotes. It writes in the language of the JVM. */
  private static String withoutRows(Throwable cause, String message) {
    if (message.contains("getNextException") && !message.contains("Batch entry ")) {
      return "a batch of statements was aborted"; // Nothing marks the end of the statement.
    }
    String rest = ROW_DETAIL.matcher(message).replaceAll("");
    boolean ofPostgres = (cause.getClass().getName() + message).contains("org.postgresql.");
    return ofPostgres ? LABELED_DETAIL.matcher(rest).replaceAll("") : rest;
  }

  /** Returns a text as one line, without passwords. */
  String hide(String text) {
    String hidden = text;
    for (Pattern password : passwords) {
      hidden = password.matcher(hidden).replaceAll(HIDDEN);
    }
    hidden = SECRET_PARAMETER.matcher(hidden).replaceAll("$1" + HIDDEN);
    hidden = SECRET_IN_ADDRESS.matcher(hidden).replaceAll("$1" + HIDDEN);
    return hidden.replaceAll("\\s+", " ").strip();
  }

  /**
   * Returns an exception with the connector's message and, if any is known, advice on what to do.
   */
  IOException failure(String what, Throwable thrown) {
    String message = describe(thrown);
    String advice = message.contains("Failed to properly convert data value") ? UNCONVERTIBLE : "";
    IOException failure = new IOException(what + ": " + message + advice);
    failure.addSuppressed(traceOf(thrown)); // Only the log shows suppressed exceptions.
    return failure;
  }

  /**
   * Converts a failure to an {@link IllegalStateException}. Sinks treat that type as permanent and
   * do not retry.
   */
  static IllegalStateException asPermanent(IOException failure) {
    IllegalStateException ended = new IllegalStateException(failure.getMessage());
    Arrays.stream(failure.getSuppressed()).forEach(ended::addSuppressed);
    return ended;
  }

  /**
   * Returns a copy of an exception for the log. The copy has the class names and stack traces of
   * all causes, but not their messages.
   */
  static Throwable traceOf(Throwable thrown) {
    @Nullable Throwable cause = null;
    List<Throwable> chain = chain(thrown);
    for (int i = chain.size() - 1; i > 0; i--) {
      cause = standIn(chain.get(i), cause);
    }
    return standIn(thrown, cause);
  }

  private static Throwable standIn(Throwable original, @Nullable Throwable cause) {
    Throwable standIn = new Exception(original.getClass().getSimpleName(), cause);
    standIn.setStackTrace(original.getStackTrace());
    return standIn;
  }
}
