package io.cairn.jdbc;

import io.cairn.api.CheckFinding;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that a sink could write its rows, without writing any. It makes the checks that precede a
 * sink's first row, and asks the server about the privileges and the job's own SQL.
 */
final class TablePreflight {
  /**
   * PostgreSQL's states for a syntax error, and for a missing table or column. Other errors of a
   * statement may only mean that its parameters have no values yet.
   */
  private static final Set<String> WRONG_STATEMENT = Set.of("42601", "42P01", "42703");

  private TablePreflight() {}

  /**
   * Connects to the database, and rolls its transaction back.
   *
   * @throws IOException if the database cannot be reached
   * @throws IllegalStateException if the database or the table does not accept the job's rows
   */
  static void run(Login login, Writing writing, Consumer<CheckFinding> findings) throws Exception {
    try (Connection connection = login.connect()) {
      Session session = Session.on(login, connection, !writing.keys().isEmpty());
      try {
        session.begin();
        Target target = new Target(session, writing);
        target.close();
        if (session.dialect() == Dialect.POSTGRESQL && writing.table().isEmpty()) {
          requireValidStatement(connection, writing);
        } else if (session.dialect() == Dialect.POSTGRESQL) {
          requireInsertPrivilege(session, writing.table());
        }
        Columns columns = target.columns();
        if (columns != null && writing.keys().isEmpty()) {
          for (Set<String> key :
              new TableChecks(session, columns).uniqueKeysWithin(writing.components())) {
            findings.accept(
                new CheckFinding(
                    CheckFinding.Kind.REFUSES_REPEATS,
                    ("table %s has the unique key %s, and refuses rows that are inserted again;"
                            + " they count as bad records unless you delete them first")
                        .formatted(writing.table(), key),
                    ""));
          }
        }
      } finally {
        connection.rollback();
      }
    } catch (SQLException e) {
      throw Failures.translate(login, login.dialect(), "checking the table", e);
    }
  }

  private static void requireValidStatement(Connection connection, Writing writing)
      throws SQLException {
    try (var statement = connection.prepareStatement(NamedSql.parse(writing.sql()).sql())) {
      var unused = statement.getParameterMetaData(); // This makes the server parse the statement.
    } catch (SQLException e) {
      if (WRONG_STATEMENT.contains(Failures.state(e))) {
        throw e;
      }
    }
  }

  private static void requireInsertPrivilege(Session session, String table) throws SQLException {
    String sql = "select 1 where has_any_column_privilege(?::regclass, 'INSERT')";
    if (session.query(sql, table).isEmpty()) {
      throw new IllegalStateException(
          "%s: the job's user may not insert into %s; grant it that privilege"
              .formatted(session.login(), table));
    }
  }
}
