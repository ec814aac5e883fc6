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
 * A database connection with fixed settings, so that the stored data depends neither on the machine
 * that runs the job nor on the server's defaults. The time zone is UTC. A value that does not fit
 * its column causes an error. No lock is held or awaited forever. This class is not thread-safe.
 */
final class Session {
  /**
   * The timeout for locks. It is below the driver's timeout, so that the server ends the wait and
   * reports what it was waiting for.
   */
  private static final int LOCK_SECONDS = 20;

  /** PostgreSQL's limit on the size of one message. No other database allows more. */
  private static final long MAX_STATEMENT_BYTES = 1_000_000_000;

  private final Login login;
  private final Connection connection;
  private final Dialect dialect;
  private String settingsOfTransaction = "";
  private long statementBytes = MAX_STATEMENT_BYTES;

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
      // This driver has no network timeout, so calls may wait indefinitely.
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

  /**
   * Prepares settings that are applied at the start of each transaction. Session settings would not
   * work behind a connection pool: they would leak to other clients, and the next transaction might
   * run on a server connection that lacks them.
   */
  private void setUpPostgres() throws SQLException {
    if (!login.sets("prepareThreshold")) {
      avoidNamedStatementsBehindPool();
    }
    // Without the idle timeout, a frozen agent would hold its row locks forever.
    settingsOfTransaction =
        "set local time zone 'UTC'; set local idle_in_transaction_session_timeout = "
            + Login.TIMEOUT_SECONDS * 1_000;
    if (query("show lock_timeout").contains("0")) {
      settingsOfTransaction += "; set local lock_timeout = " + LOCK_SECONDS * 1_000;
    }
  }

  /**
   * Turns off named prepared statements if the connection goes through a pool such as PgBouncer. A
   * pool may use a different server connection for each transaction. On that connection, a
   * statement's name may be unknown or refer to another statement.
   *
   * <p>A pool is recognized by the process id that it announces at login, which differs from the id
   * that the server reports in a query. The driver comes from the job's jar, so it is called by
   * reflection.
   */
  private void avoidNamedStatementsBehindPool() throws SQLException {
    try {
      Object announced = connection.getClass().getMethod("getBackendPID").invoke(connection);
      if (!query("select pg_backend_pid()").contains(String.valueOf(announced))) {
        connection.getClass().getMethod("setPrepareThreshold", int.class).invoke(connection, 0);
      }
    } catch (ReflectiveOperationException anotherDriver) {
      // An unknown driver cannot be checked. If it does go through a pool, a later error message
      // tells the user which setting to change.
    }
  }

  private void setUpMariaDb(boolean keyed) throws SQLException {
    // Without these modes, the server truncates values to fit, and replaces the key 0 with a
    // generated number.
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

  /**
   * Applies the settings that last for one transaction. Call this method at the start of each
   * transaction.
   */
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

  /** Runs a query and returns the first column of each row. */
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
   * Returns the columns of one of Cairn's tables, and creates the table if it is missing. This ends
   * the current transaction.
   *
   * @throws SQLException if the table can be neither read nor created
   */
  Columns findOrCreate(String table, String create) throws SQLException {
    try {
      return inOwnTransaction(table, "");
    } catch (SQLException unreadable) {
      if (Failures.isTransient(dialect, unreadable)) {
        throw unreadable;
      }
    }
    try {
      return inOwnTransaction(table, create);
    } catch (SQLException notMade) {
      try {
        // Another sink may have created the table in the meantime.
        return inOwnTransaction(table, "");
      } catch (SQLException unreadable) {
        throw Failures.isTransient(dialect, unreadable) || Failures.saysTableExists(notMade)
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

  /** Returns the size in bytes of the largest statement that the server accepts. */
  long statementBytes() {
    return statementBytes;
  }
}
