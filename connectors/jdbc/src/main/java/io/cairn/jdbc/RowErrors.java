package io.cairn.jdbc;

import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes row errors: the database errors that the values of a single row can cause. Databases
 * quote those values in their error messages. So this class describes an error only by its code and
 * by the names in its message, such as the name of a constraint.
 */
final class RowErrors {
  /**
   * The SQLSTATE classes of row errors. In order, they are: cardinality violation, data exception,
   * constraint violation, triggered data change, violation of a view's check option, error raised
   * by a MariaDB trigger, and error raised by a PostgreSQL trigger.
   */
  private static final Set<String> CLASSES = Set.of("21", "22", "23", "27", "44", "45", "P0");

  /**
   * Further codes of row errors in MariaDB and MySQL: truncated data, wrong text, wrong value, no
   * matching partition, a SIGNAL statement, a violated check constraint and invalid JSON.
   */
  private static final Set<Integer> IN_MARIADB = Set.of(1265, 1366, 1411, 1526, 1644, 3819, 3140);

  /**
   * The MariaDB error codes that belong to one of the {@link #CLASSES} but are never caused by a
   * row. Examples are exhausted auto-increment values, an ambiguous column and a wrong number of
   * columns.
   */
  private static final Set<Integer> NOT_IN_MARIADB = Set.of(167, 1052, 1058, 1136, 1222, 1241);

  /**
   * SQLite's error codes for a value that is too big, a violated constraint and a type mismatch.
   */
  private static final Set<Integer> IN_SQLITE = Set.of(18, 19, 20);

  /** The routines of PostgreSQL that refuse a row as too large for a page or an index. */
  private static final Set<String> ROW_TOO_LARGE =
      Set.of(
          "RelationGetBufferForTuple",
          "index_form_tuple",
          "index_form_tuple_context",
          "_bt_check_third_page",
          "_hash_doinsert",
          "GinFormTuple",
          "gistSplit",
          "spgdoinsert",
          "brin_doinsert",
          "brin_doupdate");

  private static final int TRIGGER_IN_H2 = 90044;

  /**
   * Finds the name of the violated constraint. Each alternative is anchored, so that a quoted value
   * that looks like a message does not match.
   */
  private static final Pattern CONSTRAINT =
      Pattern.compile(
          "^[^']* violates [a-z -]+ constraint \"([^\"]+)\""
              + "|^Duplicate entry .* for key '([^']+)'$"
              + "|^(?:Cannot [^']*, )?CONSTRAINT `([^`]+)`"
              + "|^(?:Check|Referential integrity) constraint violation: \"(\\w+):");

  private static final Pattern TEXT_TYPE =
      Pattern.compile("^\\w+: value too long for type ([a-z ]+\\(\\d+\\))$");

  private static final Pattern NULL_COLUMN = Pattern.compile("(?i)^[^\"']*column [\"']([^\"']+)");

  private RowErrors() {}

  static boolean concernsRow(Dialect dialect, SQLException thrown) {
    SQLException error = Failures.unwrapped(thrown);
    String state = Failures.state(error);
    int code = error.getErrorCode();
    if (Failures.isTransient(dialect, error)) {
      return false;
    }
    boolean byClass = CLASSES.contains(Failures.stateClass(error)) && !state.startsWith("21S");
    return switch (dialect) {
      case POSTGRESQL -> inPostgres(error, byClass);
      case MARIADB -> IN_MARIADB.contains(code) || (byClass && !NOT_IN_MARIADB.contains(code));
      case H2 -> byClass || code == TRIGGER_IN_H2;
      case ON_CONFLICT -> byClass || IN_SQLITE.contains(code & 0xff);
      case SQL_SERVER, OTHER -> byClass;
    };
  }

  private static boolean inPostgres(SQLException error, boolean byClass) {
    // The English texts serve other databases that speak PostgreSQL's protocol.
    String line = line(error);
    String routine = PostgresOrigin.routine(error);
    return switch (Failures.state(error)) {
      case "2200H" -> false; // A sequence has run out.
      case "54000" -> ROW_TOO_LARGE.contains(routine) || line.contains("row");
      case "42501" ->
          routine.equals("ExecWithCheckOptions")
              || line.contains("new row violates row-level security");
      case "22023" ->
          !PostgresOrigin.isDriver(error); // The driver says so if a parameter has no value.
      default -> byClass || (isRaised(error) && !Failures.stateClass(error).equals("42"));
    };
  }

  /**
   * Returns whether a trigger or a function has raised the error. The message of such an error may
   * be any text.
   */
  static boolean isRaised(SQLException error) {
    return Set.of("45", "P0").contains(Failures.stateClass(error))
        || error.getErrorCode() == 1644
        || error.getErrorCode() == TRIGGER_IN_H2
        || PostgresOrigin.routine(error).equals("exec_stmt_raise")
        || String.valueOf(error.getMessage()).lines().anyMatch(l -> l.endsWith(" at RAISE"));
  }

  static boolean isDuplicate(SQLException error) {
    return Set.of("23505", "23000").contains(Failures.state(error))
        || String.valueOf(error.getMessage()).contains("SQLITE_CONSTRAINT_PRIMARYKEY");
  }

  static boolean isNullViolation(SQLException error) {
    return !isRaised(error)
        && (Failures.state(error).equals("23502") || error.getErrorCode() == 1048);
  }

  /**
   * Returns the column that a NOT NULL violation names, or an empty string if it cannot be
   * determined.
   */
  static String nullColumn(SQLException error) {
    Matcher column = NULL_COLUMN.matcher(line(error));
    return column.find() ? column.group(1) : "";
  }

  /** Returns whether a value could not be converted to the type of its column. */
  static boolean isConversion(SQLException error) {
    return Set.of("22007", "22018", "22P02").contains(Failures.state(error))
        || Set.of(1265, 1366).contains(error.getErrorCode());
  }

  /** Returns what is wrong with the row, without any of its values. */
  static String reason(Dialect dialect, SQLException error) {
    if (error instanceof UnwritableRowException) {
      return String.valueOf(error.getMessage());
    }
    String state = Failures.state(error);
    String code = state.isEmpty() ? "error " + error.getErrorCode() : "SQLSTATE " + state;
    if (isRaised(error)) {
      return "a trigger or a function has raised an error (" + code + ")";
    }
    String name = firstGroup(CONSTRAINT, error) + firstGroup(TEXT_TYPE, error);
    return "%s (%s%s)".formatted(meaning(dialect, error), name.isEmpty() ? "" : name + ", ", code);
  }

  private static String meaning(Dialect dialect, SQLException error) {
    String state =
        switch (dialect == Dialect.MARIADB ? error.getErrorCode() : 0) {
          case 1048 -> "23502";
          // Cairn's upsert for MariaDB causes error 1242 on purpose when it conflicts with a row
          // that has a different key.
          case 1062, 1242 -> "23505";
          case 1451, 1452 -> "23503";
          case 3819, 4025 -> "23514";
          case 1265, 1366 -> "22018";
          default -> Failures.state(error);
        };
    return switch (state) {
      case "22001" -> "a value is too long for its column";
      case "22003" -> "a number is out of the range of its column";
      case "22007", "22008" -> "a date or a time is not valid for its column";
      case "22012" -> "a value leads to a division by zero";
      case "22021", "22P05" -> "a text has a character that the database cannot store, such as NUL";
      case "22018", "22030", "22P02" -> "a value is not valid for the type of its column";
      case "23502" -> "a value is NULL in a column that is NOT NULL";
      case "23503", "23506" -> "the row violates a foreign key";
      case "23505" -> "another row has the same value in a unique index";
      case "23513", "23514" -> "the row violates a check constraint, or fits no partition";
      case "42501" -> "the row violates a row-level security policy";
      case "54000" -> "the row is too large for the table or one of its indexes";
      default ->
          state.startsWith("23")
              ? "the row violates a constraint"
              : "the database refuses a value of the row";
    };
  }

  private static String firstGroup(Pattern pattern, SQLException error) {
    Matcher found = pattern.matcher(line(error));
    if (found.find()) {
      for (int group = 1; group <= found.groupCount(); group++) {
        if (found.group(group) != null) {
          return found.group(group);
        }
      }
    }
    return "";
  }

  private static String line(SQLException error) {
    return Failures.firstLine(String.valueOf(error.getMessage()));
  }
}
