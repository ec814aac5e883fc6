package io.cairn.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection that is set up so that what is stored depends neither on the agent's machine nor on
 * the server's defaults: its time zone is UTC, values that do not fit are errors, and no lock is
 * held or awaited for ever. One thread uses it.
 */
final class Session {
  /** Below the driver's timeout, so that the server ends the wait and says what it was for. */
  private static final int LOCK_SECONDS = 20;

  /** PostgreSQL's limit for one message, which no other database exceeds. */
  private static final long MOST_STATEMENT_BYTES = 1_000_000_000;

  private final Login login;
  private final Connection connection;
  private final Dialect dialect;
  private String settingsOfTransaction = "";
  private long statementBytes = MOST_STATEMENT_BYTES;

  private Session(Login login, Connection connection, Dialect dialect) {
    this.login = login;
    this.connection = connection;
    this.dialect = dialect;
  }

  /**
   * Sets up a new connection.
   *
   * @param keyed whether rows are written by their keys
   */
  static Session on(Login login, Connection connection, boolean keyed) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    Session session = new Session(login, connection, Dialect.of(product));
    try {
      if (!login.sets("socketTimeout")) {
        connection.setNetworkTimeout(Runnable::run, Login.TIMEOUT_SECONDS * 1_000);
      }
    } catch (SQLFeatureNotSupportedException e) {
      // Then it waits for as long as the driver likes.
    }
    if (session.dialect == Dialect.POSTGRESQL) {
      session.setUpPostgres();
    } else if (session.dialect == Dialect.MARIADB) {
      session.setUpMariaDb(keyed);
    } else if (session.dialect == Dialect.H2
        && connection.getMetaData().getDatabaseMajorVersion() >= 2) {
      session.execute("set time zone 'UTC'");
    }
    connection.setAutoCommit(false);
    return session;
  }

  /** Behind a pool, settings of the session would go to other clients and be missing here. */
  private void setUpPostgres() throws SQLException {
    if (!login.sets("prepareThreshold")) {
      avoidNamedStatementsBehindPool();
    }
    // An agent that is frozen would hold its rows for ever.
    settingsOfTransaction =
        "set local time zone 'UTC'; set local idle_in_transaction_session_timeout = "
            + Login.TIMEOUT_SECONDS * 1_000;
    if (query("show lock_timeout").contains("0")) {
      settingsOfTransaction += "; set local lock_timeout = " + LOCK_SECONDS * 1_000;
    }
  }

  /**
   * A pool such as PgBouncer may lend another server connection for each transaction, where the
   * name of a prepared statement is unknown or means another statement. A pool gives itself away by
   * announcing a process id of its own. The job brings the driver, so it is called by reflection.
   */
  private void avoidNamedStatementsBehindPool() throws SQLException {
    try {
      Object announced = connection.getClass().getMethod("getBackendPID").invoke(connection);
      if (!query("select pg_backend_pid()").contains(String.valueOf(announced))) {
        connection.getClass().getMethod("setPrepareThreshold", int.class).invoke(connection, 0);
      }
    } catch (ReflectiveOperationException anotherDriver) {
      // If there is a pool, the failure names the setting.
    }
  }

  private void setUpMariaDb(boolean keyed) throws SQLException {
    // Without these modes the server cuts values to size, and replaces the key 0 by a new number.
    String modes = keyed ? "STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO" : "STRICT_ALL_TABLES";
    execute(
        "set time_zone = '+00:00', sql_mode = concat_ws(',', nullif(@@sql_mode, ''), '%s'),"
                .formatted(modes)
            + " lock_wait_timeout = least(@@lock_wait_timeout, %d),".formatted(LOCK_SECONDS)
            + " innodb_lock_wait_timeout = least(@@innodb_lock_wait_timeout, %d)"
                .formatted(LOCK_SECONDS));
    if (connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")) {
      execute("set idle_transaction_timeout = " + Login.TIMEOUT_SECONDS);
    }
    statementBytes = Long.parseLong(query("select @@max_allowed_packet").get(0));
  }

  /** Call it at the start of each transaction. */
  void begin() throws SQLException {
    if (!settingsOfTransaction.isEmpty()) {
      execute(settingsOfTransaction);
    }
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      var unused = statement.execute(sql);
    }
  }

  /** The first column of each row that a query finds. */
  List<String> query(String sql, String... parameters) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        select.setString(i + 1, parameters[i]);
      }
      List<String> values = new ArrayList<>();
      try (ResultSet found = select.executeQuery()) {
        while (found.next()) {
          values.add(String.valueOf(found.getString(1)));
        }
      }
      return values;
    }
  }

  /**
   * The columns of one of Cairn's tables, which is made if it is missing. This ends the current
   * transaction.
   *
   * @throws SQLException why the table cannot be read, if it cannot be made either
   */
  Columns findOrCreate(String table, String create) throws SQLException {
    try {
      return inOwnTransaction(table, "");
    } catch (SQLException unreadable) {
      if (Failures.mayPass(dialect, unreadable)) {
        throw unreadable;
      }
    }
    try {
      return inOwnTransaction(table, create);
    } catch (SQLException notMade) {
      try {
        return inOwnTransaction(table, ""); // Another sink may have made it meanwhile.
      } catch (SQLException unreadable) {
        throw Failures.mayPass(dialect, unreadable) || Failures.saysTableExists(notMade)
            ? unreadable
            : notMade;
      }
    }
  }

  private Columns inOwnTransaction(String table, String before) throws SQLException {
    connection.rollback();
    begin();
    if (!before.isEmpty()) {
      execute(before);
    }
    Columns columns = Columns.of(connection, table);
    connection.commit();
    return columns;
  }

  Connection connection() {
    return connection;
  }

  Dialect dialect() {
    return dialect;
  }

  Login login() {
    return login;
  }

  /** The size of the largest statement that the server takes. */
  long statementBytes() {
    return statementBytes;
  }
}
