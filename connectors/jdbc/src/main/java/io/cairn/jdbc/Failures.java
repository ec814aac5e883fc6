package io.cairn.jdbc;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides whether a database error is transient, and builds the message that users see. A transient
 * error becomes an {@link IOException}. Any other error becomes an {@link IllegalStateException}
 * with advice on how to fix it. The driver's exception is never attached as the cause, because it
 * may quote the URL or a row.
 */
final class Failures {
  /**
   * The transient SQLSTATE classes: connection error, transaction rolled back, lack of resources,
   * object not in the required state, operator intervention, and system error.
   */
  private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "55", "57", "58");

  /**
   * Further transient SQLSTATEs: read-only during a switchover, idle transaction timed out, and
   * transaction timed out.
   */
  private static final Set<String> TRANSIENT_STATES = Set.of("25006", "25P03", "25P04");

  /**
   * H2's transient error codes. They include a broken connection, a file in use and a conflict.
   * They also cover a database that is closed, read-only, shutting down or in exclusive mode.
   */
  private static final Set<Integer> TRANSIENT_IN_H2 =
      Set.of(90067, 90020, 90098, 90007, 90097, 90121, 90131, 90135, 90028, 90031);

  /**
   * The transient error codes of MariaDB and MySQL. These errors cannot be recognized by SQLSTATE,
   * because they have either the generic state or that of a syntax error.
   */
  private static final Set<Integer> TRANSIENT_IN_MARIADB =
      Set.of(
          1021, 1030, 1037, 1038, 1041, 1114, 1135, 1637, // out of disk, memory or threads
          1020, 1180, 1205, 1206, 1412, 1615, 3572, // locks, and concurrent changes
          1129, 1203, 1226, // too many connections or queries
          1036, 1223, 1290, 1836, // read-only
          1317, 1927, 1969, 3024, 4031); // killed, or timed out

  /**
   * SQLite's transient error codes: busy, locked, out of memory, read-only, I/O error and disk
   * full.
   */
  private static final Set<Integer> TRANSIENT_IN_SQLITE = Set.of(5, 6, 7, 8, 10, 13);

  /**
   * The SQLSTATE classes whose messages name tables, columns and servers, but never quote values.
   */
  private static final Set<String> WITHOUT_VALUES =
      Set.of("08", "0A", "25", "26", "28", "3D", "3F", "40", "42", "53", "55", "57", "58");

  /** Matches PgBouncer's refusals of a login, which it reports as protocol violations. */
  private static final Pattern REFUSED_BY_POOL =
      Pattern.compile("authentication failed|no such (database|user)");

  private static final int MAX_CAUSES = 8;
  private static final int MAX_CHARACTERS = 500;

  private Failures() {}

  /** Returns the exception to throw for an error on an open connection. */
  static Exception translate(Login login, Dialect dialect, String doing, SQLException thrown) {
    return translate(login, dialect, doing, thrown, advice(unwrapped(thrown)));
  }

  /**
   * Returns the exception to throw for an error on an open connection.
   *
   * @param advice what the user should do if the error is permanent
   */
  static Exception translate(
      Login login, Dialect dialect, String doing, SQLException thrown, String advice) {
    String message = login + ": " + doing + ": " + safeMessage(login, dialect, unwrapped(thrown));
    return isTransient(dialect, thrown)
        ? new IOException(message)
        : new IllegalStateException(advice.isEmpty() ? message : message + "; " + advice);
  }

  /**
   * Classifies a failure to connect. If the failure may be transient, this method returns the
   * exception that the caller should throw.
   *
   * @throws IllegalStateException if the failure is permanent
   */
  static IOException ofConnecting(Login login, SQLException thrown) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable one = thrown; one != null && chain.size() < MAX_CAUSES; one = one.getCause()) {
      chain.add(one);
    }
    String reason = firstLine(login.hideIn(String.valueOf(thrown.getMessage())));
    Throwable root = chain.get(chain.size() - 1);
    if (!reason.contains(String.valueOf(root.getMessage())) && !(root instanceof SQLException)) {
      reason += " (" + firstLine(login.hideIn(root.toString())) + ")";
    }
    String message = login + ": connecting: " + reason;
    if (chain.stream().anyMatch(CertificateException.class::isInstance)) {
      throw new IllegalStateException(message + "; give the driver the server's CA certificate");
    }
    Dialect dialect = login.dialect();
    boolean refused =
        dialect == Dialect.POSTGRESQL
            && (state(thrown).equals("08004") || REFUSED_BY_POOL.matcher(reason).find());
    // PostgreSQL reports 55000 for a database that currently accepts no connections.
    if (!refused && (isTransient(dialect, thrown) || state(thrown).equals("55000"))) {
      return new IOException(message);
    }
    throw new IllegalStateException(
        message + "; check the address, the driver's settings, the user and the password");
  }

  static boolean isTransient(Dialect dialect, SQLException thrown) {
    SQLException error = unwrapped(thrown);
    String state = state(error);
    int code = error.getErrorCode();
    if (state.equals("55000") || (dialect == Dialect.MARIADB && code == 1153)) {
      // Either the table's definition does not allow the statement, or the statement is too large.
      return false;
    }
    if (TRANSIENT_CLASSES.contains(stateClass(error)) || TRANSIENT_STATES.contains(state)) {
      return true;
    }
    if (dialect == Dialect.MARIADB && code > 0) {
      // MariaDB's driver marks all unknown errors as transient, so only the code counts.
      return TRANSIENT_IN_MARIADB.contains(code);
    }
    if (dialect == Dialect.H2) {
      return TRANSIENT_IN_H2.contains(code) || error instanceof SQLTransientException;
    }
    return error instanceof SQLTransientException
        || error instanceof SQLRecoverableException
        || error instanceof SQLNonTransientConnectionException
        || (dialect == Dialect.ON_CONFLICT && TRANSIENT_IN_SQLITE.contains(code & 0xff));
  }

  static boolean saysTableExists(SQLException thrown) {
    return Set.of("42P07", "42S01").contains(state(thrown));
  }

  /**
   * Returns whether the error says that a prepared statement is missing or already exists. Both
   * errors are typical of connections that go through a pool.
   */
  static boolean isOfPool(SQLException error) {
    return Set.of("42P05", "26000").contains(state(error));
  }

  private static String advice(SQLException error) {
    if (isOfPool(error)) {
      return "behind a pool such as PgBouncer, set the driver's prepareThreshold=0";
    }
    String byCode =
        switch (error.getErrorCode()) {
          case 1142, 1143, 90096 -> "42501";
          case 1364 -> "23502";
          default -> state(error);
        };
    return switch (byCode) {
      case "42501" -> "grant the job's user the missing privilege";
      case "42P01", "42S02", "42S03", "42S04" -> "create the table, or correct its name in the job";
      case "42703", "42S22" -> "add the column, or correct its name in the job";
      case "23502" -> "give the column a default, or let the job write it";
      case "42804", "42883", "42846" ->
          "change the type of the column or of the component; a statement can cast the value, and"
              + " with the driver's stringtype=unspecified the server converts text";
      default -> "";
    };
  }

  /** Returns the database's message, without any portion that could contain the values of a row. */
  private static String safeMessage(Login login, Dialect dialect, SQLException error) {
    String code =
        state(error).isEmpty() ? "" : " (SQLSTATE %s%s)".formatted(state(error), vendorCode(error));
    if (RowErrors.isRaised(error) || RowErrors.concernsRow(dialect, error)) {
      return RowErrors.reason(dialect, error);
    }
    String line = firstLine(login.hideIn(String.valueOf(error.getMessage())));
    if (WITHOUT_VALUES.contains(stateClass(error)) || error.getErrorCode() == 1364) {
      // MariaDB quotes the statement, with its values, after the word "near", so that text is
      // removed.
      return line.replaceFirst(" near '.*", "") + code;
    }
    return line.replaceFirst("['\"`].*", "...").replaceAll("\\b\\d+\\b", "...") + code;
  }

  private static String vendorCode(SQLException error) {
    int code = error.getErrorCode();
    return code <= 0 || state(error).equals("" + code) ? "" : ", error " + code;
  }

  /** Returns the first line of a message. Later lines hold details such as the failing row. */
  static String firstLine(String message) {
    String line =
        message
            .lines()
            .findFirst()
            .orElse("")
            .replaceFirst("^\\(conn=-?\\d+\\) ", "")
            .replaceFirst("; SQL statement:$", "");
    return line.length() > MAX_CHARACTERS ? line.substring(0, MAX_CHARACTERS) + "..." : line;
  }

  /**
   * Returns the error inside a {@link BatchUpdateException}, because the message of the outer
   * exception quotes the statement. Any other exception is returned unchanged.
   */
  static SQLException unwrapped(SQLException thrown) {
    if (!(thrown instanceof BatchUpdateException)) {
      return thrown;
    }
    if (thrown.getNextException() != null) {
      return thrown.getNextException();
    }
    return thrown.getCause() instanceof SQLException cause ? cause : thrown;
  }

  static String state(SQLException error) {
    return Objects.requireNonNullElse(error.getSQLState(), "");
  }

  static String stateClass(SQLException error) {
    String state = state(error);
    return state.length() < 2 ? "" : state.substring(0, 2);
  }
}
