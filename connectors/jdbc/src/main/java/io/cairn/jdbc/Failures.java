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
 * Decides whether an error of a database will pass, and words it for alarms. One that may pass
 * becomes an {@link IOException}, and any other an {@link IllegalStateException} with its cure.
 * Neither has the driver's exception as its cause, which may quote the URL or a row.
 */
final class Failures {
  /**
   * Classes of SQLSTATE that pass: connection, transaction rolled back, no resources, not in the
   * right state, stopped by an operator, trouble with files.
   */
  private static final Set<String> PASSING_CLASSES = Set.of("08", "40", "53", "55", "57", "58");

  /** Read-only, as in a switchover; a session that was idle, or a transaction too long. */
  private static final Set<String> PASSING_STATES = Set.of("25006", "25P03", "25P04");

  /** Broken connection, file in use, closed, read-only, shutting down, in conflict, exclusive. */
  private static final Set<Integer> PASSING_IN_H2 =
      Set.of(90067, 90020, 90098, 90007, 90097, 90121, 90131, 90135, 90028, 90031);

  /** MariaDB and MySQL have the general SQLSTATE, or that of syntax errors, for these. */
  private static final Set<Integer> PASSING_IN_MARIADB =
      Set.of(
          1021, 1030, 1037, 1038, 1041, 1114, 1135, 1637, // out of disk, memory or threads
          1020, 1180, 1205, 1206, 1412, 1615, 3572, // locks, and concurrent changes
          1129, 1203, 1226, // too many connections or queries
          1036, 1223, 1290, 1836, // read-only
          1317, 1927, 1969, 3024, 4031); // killed, or timed out

  /** Busy, locked, out of memory, read-only, I/O error, full. */
  private static final Set<Integer> PASSING_IN_SQLITE = Set.of(5, 6, 7, 8, 10, 13);

  /** Classes whose messages name tables, columns and servers, and never values. */
  private static final Set<String> WITHOUT_VALUES =
      Set.of("08", "0A", "25", "26", "28", "3D", "3F", "40", "42", "53", "55", "57", "58");

  /** PgBouncer reports these as violations of the protocol. */
  private static final Pattern REFUSED_BY_POOL =
      Pattern.compile("authentication failed|no such (database|user)");

  private static final int MOST_CAUSES = 8;
  private static final int MOST_CHARACTERS = 500;

  private Failures() {}

  /** What to throw for an error on an open connection. */
  static Exception told(Login login, Dialect dialect, String doing, SQLException thrown) {
    return told(login, dialect, doing, thrown, cure(unwrapped(thrown)));
  }

  /**
   * What to throw for an error on an open connection.
   *
   * @param cure for the case that the error will not pass
   */
  static Exception told(
      Login login, Dialect dialect, String doing, SQLException thrown, String cure) {
    String message = login + ": " + doing + ": " + words(login, dialect, unwrapped(thrown));
    return mayPass(dialect, thrown)
        ? new IOException(message)
        : new IllegalStateException(cure.isEmpty() ? message : message + "; " + cure);
  }

  /**
   * What to throw if connecting may succeed later.
   *
   * @throws IllegalStateException if it will not
   */
  static IOException ofConnecting(Login login, SQLException thrown) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable one = thrown; one != null && chain.size() < MOST_CAUSES; one = one.getCause()) {
      chain.add(one);
    }
    String words = firstLine(login.hideIn(String.valueOf(thrown.getMessage())));
    Throwable root = chain.get(chain.size() - 1);
    if (!words.contains(String.valueOf(root.getMessage())) && !(root instanceof SQLException)) {
      words += " (" + firstLine(login.hideIn(root.toString())) + ")";
    }
    String message = login + ": connecting: " + words;
    if (chain.stream().anyMatch(CertificateException.class::isInstance)) {
      throw new IllegalStateException(
          message + "; give the driver the certificate of the server's authority");
    }
    Dialect dialect = login.dialect();
    boolean refused =
        dialect == Dialect.POSTGRESQL
            && (state(thrown).equals("08004") || REFUSED_BY_POOL.matcher(words).find());
    // PostgreSQL has 55000 here for a database that accepts no connections at the moment.
    if (!refused && (mayPass(dialect, thrown) || state(thrown).equals("55000"))) {
      return new IOException(message);
    }
    throw new IllegalStateException(
        message + "; check the address, the driver's settings, the user and the password");
  }

  static boolean mayPass(Dialect dialect, SQLException thrown) {
    SQLException error = unwrapped(thrown);
    String state = state(error);
    int code = error.getErrorCode();
    if (state.equals("55000") || (dialect == Dialect.MARIADB && code == 1153)) {
      return false; // The table's definition does not allow the statement, or it is too large.
    }
    if (PASSING_CLASSES.contains(stateClass(error)) || PASSING_STATES.contains(state)) {
      return true;
    }
    if (dialect == Dialect.MARIADB && code > 0) {
      return PASSING_IN_MARIADB.contains(code); // Its driver calls all unknown errors transient.
    }
    if (dialect == Dialect.H2) {
      return PASSING_IN_H2.contains(code) || error instanceof SQLTransientException;
    }
    return error instanceof SQLTransientException
        || error instanceof SQLRecoverableException
        || error instanceof SQLNonTransientConnectionException
        || (dialect == Dialect.ON_CONFLICT && PASSING_IN_SQLITE.contains(code & 0xff));
  }

  static boolean saysTableExists(SQLException thrown) {
    return Set.of("42P07", "42S01").contains(state(thrown));
  }

  /** Whether a prepared statement is missing or there twice, as it happens behind a pool. */
  static boolean isOfPool(SQLException error) {
    return Set.of("42P05", "26000").contains(state(error));
  }

  private static String cure(SQLException error) {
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
      case "42501" -> "grant the job's user that right";
      case "42P01", "42S02", "42S03", "42S04" -> "create the table, or correct its name in the job";
      case "42703", "42S22" -> "add the column, or correct its name in the job";
      case "23502" -> "give the column a default, or let the job write it";
      case "42804", "42883", "42846" ->
          "change the type of the column or of the component; a statement can cast the value, and"
              + " with the driver's stringtype=unspecified the server converts text";
      default -> "";
    };
  }

  /** As much of the database's own message as cannot hold a row's values. */
  private static String words(Login login, Dialect dialect, SQLException error) {
    String code =
        state(error).isEmpty() ? "" : " (SQLSTATE %s%s)".formatted(state(error), vendorCode(error));
    if (RowErrors.isRaised(error) || RowErrors.concernsRow(dialect, error)) {
      return RowErrors.reason(dialect, error);
    }
    String line = firstLine(login.hideIn(String.valueOf(error.getMessage())));
    if (WITHOUT_VALUES.contains(stateClass(error)) || error.getErrorCode() == 1364) {
      return line.replaceFirst(" near '.*", "") + code; // MariaDB quotes the statement there.
    }
    return line.replaceFirst("['\"`].*", "...").replaceAll("\\b\\d+\\b", "...") + code;
  }

  private static String vendorCode(SQLException error) {
    int code = error.getErrorCode();
    return code <= 0 || state(error).equals("" + code) ? "" : ", error " + code;
  }

  /** Later lines hold details such as the failing row. */
  static String firstLine(String message) {
    String line =
        message
            .lines()
            .findFirst()
            .orElse("")
            .replaceFirst("^\\(conn=-?\\d+\\) ", "")
            .replaceFirst("; SQL statement:$", "");
    return line.length() > MOST_CHARACTERS ? line.substring(0, MOST_CHARACTERS) + "..." : line;
  }

  /** The error itself, without the batch around it, whose message quotes the statement. */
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
