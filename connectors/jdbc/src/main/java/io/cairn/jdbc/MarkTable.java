package io.cairn.jdbc;

import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;

/**
 * Reads and writes the table {@code cairn_outbox}, which records the progress of sinks. Each sink
 * instance keeps its output in an outbox, and writes it to the database in numbered batches. The
 * outbox's mark is the number of the last batch that was written.
 *
 * <p>The table has one row for each outbox, with the mark in the column {@code part}. A mark is
 * changed by compare-and-set, so only one of two competing writers succeeds. This class is not
 * thread-safe.
 *
 * <p>The column {@code written_at} says when the mark was last changed. It is optional, because it
 * is missing from tables that were created by release 0.3.0. The column deliberately has no default
 * value. Release 0.3.0 never updates it, so with a default, the rows of that release would look
 * stale while they are still in use.
 */
final class MarkTable {
  static final String NAME = "cairn_outbox";
  private static final String COLUMNS =
      "outbox varchar(250) not null primary key, part LONG not null, written_at TIME";

  private final Session session;
  private final boolean hasTime;

  /** Creates the table if it is missing. */
  MarkTable(Session session) throws SQLException {
    this.session = session;
    Columns columns = session.findOrCreate(NAME, create(session.dialect()));
    new TableChecks(session, columns).requireTransactions();
    this.hasTime = columns.has("written_at");
  }

  private static String create(Dialect dialect) {
    return dialect.createTable(NAME, COLUMNS);
  }

  /** Returns the advice for a permanent error with this table. */
  static String advice(Dialect dialect) {
    return "the job's user needs select, insert and update on %s, which can be created with: %s"
        .formatted(NAME, create(dialect));
  }

  /** Reads the mark of an outbox, and ends the transaction. */
  OptionalLong read(String outbox) throws SQLException {
    session.begin();
    try (PreparedStatement select =
        session.connection().prepareStatement("select part from " + NAME + " where outbox = ?")) {
      select.setString(1, outbox);
      try (ResultSet found = select.executeQuery()) {
        OptionalLong batch =
            found.next() ? OptionalLong.of(found.getLong(1)) : OptionalLong.empty();
        session.connection().commit();
        return batch;
      }
    }
  }

  /**
   * Changes a mark in the current transaction, which then holds the lock on the mark's row.
   *
   * @param from the expected mark, or a negative number if the outbox has none yet
   * @throws IOException if another writer has changed the mark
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
    // Some drivers do not count an updated row whose values stay the same, so a query checks the
    // mark.
    if (changed == 0 && from == to) {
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
