package io.cairn.jdbc;

import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * The table {@code cairn_outbox}, with one row for each outbox. A mark is only changed from what it
 * was, so of two writers one succeeds. One thread uses it.
 *
 * <p>The column {@code written_at} is optional, because tables of release 0.3.0 lack it. It has no
 * default: that release would never refresh the time, and its rows would look old while in use.
 */
final class MarkTable {
  static final String NAME = "cairn_outbox";
  private static final String COLUMNS =
      "outbox varchar(250) not null primary key, part LONG not null, written_at TIME";

  private final Session session;
  private final boolean hasTime;

  /** Makes the table if it is missing. */
  MarkTable(Session session) throws SQLException {
    this.session = session;
    Columns columns = session.findOrCreate(NAME, create(session.dialect()));
    new TableChecks(session, columns).requireTransactions();
    this.hasTime = columns.has("written_at");
  }

  private static String create(Dialect dialect) {
    return dialect.createTable(NAME, COLUMNS);
  }

  /** The way out of a lasting error with this table. */
  static String cure(Dialect dialect) {
    return "the job's user needs select, insert and update on %s, which is made by: %s"
        .formatted(NAME, create(dialect));
  }

  /** Reads a mark, and ends the transaction. */
  OptionalLong read(String outbox) throws SQLException {
    session.begin();
    try (PreparedStatement select =
        session.connection().prepareStatement("select part from " + NAME + " where outbox = ?")) {
      select.setString(1, outbox);
      try (ResultSet found = select.executeQuery()) {
        OptionalLong part = found.next() ? OptionalLong.of(found.getLong(1)) : OptionalLong.empty();
        session.connection().commit();
        return part;
      }
    }
  }

  /**
   * Changes a mark in the current transaction, which then holds the lock of its row.
   *
   * @param from negative if the outbox has no mark
   * @throws IOException if the mark is another one by now
   */
  void change(String outbox, long from, long to) throws SQLException, IOException {
    String sql =
        from < 0
            ? "insert into %s (part, outbox%s) values (?, ?%s)"
                .formatted(
                    NAME, hasTime ? ", written_at" : "", hasTime ? ", current_timestamp" : "")
            : "update %s set part = ?%s where outbox = ? and part = ?"
                .formatted(NAME, hasTime ? ", written_at = current_timestamp" : "");
    int changed = 0;
    try (PreparedStatement change = session.connection().prepareStatement(sql)) {
      change.setLong(1, to);
      change.setString(2, outbox);
      if (from >= 0) {
        change.setLong(3, from);
      }
      changed = change.executeUpdate();
    } catch (SQLException e) {
      if (from >= 0 || !RowErrors.isDuplicate(e)) {
        throw e;
      }
    }
    if (changed == 0 && from == to) { // Some drivers do not count a row that stays the same.
      changed =
          session
              .query("select 1 from " + NAME + " where outbox = ? and part = " + to, outbox)
              .size();
    }
    if (changed != 1) {
      throw new IOException("another writer of " + outbox + " was faster");
    }
  }
}
