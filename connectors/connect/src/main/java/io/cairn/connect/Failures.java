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
 * Classifies what a connector throws, and words it for people. A connector's messages may quote its
 * settings, and every viewer of the cluster sees a failure with all its causes. So its exceptions
 * are never passed on as they are, only without passwords. Immutable.
 */
final class Failures {
  private static final int MOST_CAUSES = 12;
  private static final int MOST_CHARACTERS = 900;

  /** A shorter password is hidden only where it stands as a word of its own. */
  private static final int SHORT_PASSWORD = 6;

  private static final String HIDDEN = "***";

  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i).*(password|passwd|secret|token|jaas\\.config|api[._]?key|\\.pwd)$");

  private static final Pattern SECRET_PARAMETER =
      Pattern.compile("(?i)((?:password|pwd|secret|token)=)(\"[^\"]*\"|'[^']*'|[^&;\\s]+)");

  /** As in {@code scheme://user:password@host} and Oracle's {@code thin:user/password@host}. */
  private static final Pattern SECRET_IN_ADDRESS =
      Pattern.compile("(://[^/:@\\s]*:|:(?:thin|oci):[^/@\\s]+/)\\S+(?=@)");

  /** PostgreSQL's drivers add the values of the row to a message in this way. */
  private static final Pattern ROW_DETAIL =
      Pattern.compile("(?s)(Batch entry \\d+ .*? was aborted: |\\s+(Detail|Where): .*)");

  /** SQLSTATEs of a lost connection, a conflict, a lack of resources, a shutdown, a switchover. */
  private static final List<String> PASSING_STATES = List.of("08", "40", "53", "57P0", "25006");

  /** SQLSTATEs of a refused login, a missing database, a missing object or right. */
  private static final List<String> FINAL_STATES = List.of("08004", "28", "3D", "42");

  /** SQLSTATEs of a value that does not fit its column, and of a violated constraint. */
  private static final List<String> RECORD_STATES = List.of("22", "23");

  /** Debezium has no placeholder for the unchanged large values of some types, such as float8[]. */
  private static final String UNCONVERTIBLE =
      "; if that is an unchanged large value, give the table REPLICA IDENTITY FULL; to go on, leave"
          + " the column out (column.exclude.list) or take NULL for it ("
          + DebeziumSettings.CONVERSION_FAILURES
          + "=warn)";

  private final List<Pattern> passwords;

  /**
   * For a connector with these settings.
   *
   * @param secretNames the settings that were given as secrets, whatever they are called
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

  /** Whether trying again may help: the connector says so, or its server is away. */
  static boolean passes(Throwable thrown) {
    if (isFinal(thrown)) {
      return false;
    }
    return state(thrown, PASSING_STATES).isPresent()
        || chain(thrown).stream()
            .anyMatch(
                cause ->
                    cause instanceof RetriableException
                        || cause instanceof org.apache.kafka.common.errors.RetriableException
                        || cause instanceof SocketException
                        || cause instanceof SocketTimeoutException
                        || cause instanceof UnknownHostException);
  }

  /** Whether somebody has to change a setting, a right or the job's jar. */
  static boolean isFinal(Throwable thrown) {
    return state(thrown, FINAL_STATES).isPresent()
        || chain(thrown).stream()
            .anyMatch(
                cause ->
                    cause instanceof ConfigException
                        || cause instanceof LinkageError
                        || String.valueOf(cause.getMessage()).contains("No suitable driver"));
  }

  /** If it is the fault of a record, the kind of fault, in words that hold none of its values. */
  static Optional<String> ofRecord(Throwable thrown) {
    if (passes(thrown) || isFinal(thrown)) {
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
    for (Throwable at = thrown; at != null && chain.size() < MOST_CAUSES; at = at.getCause()) {
      chain.add(at);
    }
    return chain;
  }

  /** What an exception and its causes say, in one line. */
  String describe(Throwable thrown) {
    List<String> parts = new ArrayList<>();
    for (Throwable cause : chain(thrown)) {
      String message = cause.getMessage();
      if (cause.getCause() != null && cause.getCause().toString().equals(message)) {
        continue; // it only wraps the next one
      }
      String part =
          message == null || cause instanceof Error || cause instanceof UnknownHostException
              ? cause.toString()
              : message;
      String shown = hide(ROW_DETAIL.matcher(part).replaceAll("")).replaceFirst("\\.$", "");
      if (parts.stream().noneMatch(earlier -> earlier.contains(shown))) {
        parts.add(shown);
      }
    }
    String line = String.join(": ", parts);
    return line.length() > MOST_CHARACTERS ? line.substring(0, MOST_CHARACTERS) + "…" : line;
  }

  /** The text in one line, without passwords. */
  String hide(String text) {
    String hidden = text;
    for (Pattern password : passwords) {
      hidden = password.matcher(hidden).replaceAll(HIDDEN);
    }
    hidden = SECRET_PARAMETER.matcher(hidden).replaceAll("$1" + HIDDEN);
    hidden = SECRET_IN_ADDRESS.matcher(hidden).replaceAll("$1" + HIDDEN);
    return hidden.replaceAll("\\s+", " ").strip();
  }

  /** The failure of a task, with what the connector has said and, if it is known, the way out. */
  IOException failure(String what, Throwable thrown) {
    String said = describe(thrown);
    String advice = said.contains("Failed to properly convert data value") ? UNCONVERTIBLE : "";
    IOException failure = new IOException(what + ": " + said + advice);
    failure.addSuppressed(traceOf(thrown)); // for the log only
    return failure;
  }

  /** The same failure as one that an outbox does not wait for. */
  static IllegalStateException asFinal(IOException failure) {
    IllegalStateException ended = new IllegalStateException(failure.getMessage());
    Arrays.stream(failure.getSuppressed()).forEach(ended::addSuppressed);
    return ended;
  }

  /** A stand-in for an exception in a log: the same classes and stack traces, but no messages. */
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
