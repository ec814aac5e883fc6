package io.cairn.jdbc;

import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import io.cairn.api.outbox.OutboxStore;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes an outbox to tables. The mark is a row of {@code cairn_outbox}, and is only changed from
 * what it was: so of two writers one succeeds.
 */
final class TableStore implements OutboxStore<Row> {
  private static final String MARKS = "cairn_outbox";

  /** A call that is not answered by then has failed, where the driver can say so. */
  private static final int PATIENCE_MILLIS = 60_000;

  /** How many ways of writing are remembered, of older versions of the job too. */
  private static final int MOST_WRITINGS = 100;

  private final Database database;
  private final Writing writing;
  private final Map<Integer, Writing> known = new HashMap<>();

  private volatile @Nullable Opened opened;

  /** Of the outbox that was taken over last. */
  private long mark;

  private record Opened(Connection connection, RowWriter rows) {}

  TableStore(Database database, Writing writing) {
    this.database = database;
    this.writing = writing;
  }

  @Override
  public void open(TaskContext context) {
    TaskList<Writing> kept =
        context.taskList(
            "jdbc-writings", Serializers.records(Writing.class), TaskList.Sharing.TO_ALL);
    List<Writing> all = new ArrayList<>(List.of(writing));
    kept.get().stream().filter(one -> !all.contains(one)).distinct().forEach(all::add);
    kept.set(all.subList(0, Math.min(all.size(), MOST_WRITINGS)));
    all.forEach(one -> known.put(one.id(), one));
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    close();
    try {
      Connection open = connect();
      OptionalLong found = read(open, outbox);
      mark = found.orElse(-1);
      return found;
    } catch (SQLException e) {
      throw Failures.told(database, "connecting", e);
    }
  }

  private Connection connect() throws SQLException, IOException {
    Connection open = database.connect();
    opened = new Opened(open, new RowWriter(open, known));
    try {
      open.setNetworkTimeout(Runnable::run, PATIENCE_MILLIS);
    } catch (SQLFeatureNotSupportedException e) {
      // Then it waits for as long as the driver likes.
    }
    if (open.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      // An agent that is frozen would hold its rows for ever.
      update(open, "set idle_in_transaction_session_timeout = " + PATIENCE_MILLIS);
    }
    open.setAutoCommit(false);
    return open;
  }

  private static void update(Connection open, String sql) throws SQLException {
    try (Statement statement = open.createStatement()) {
      var unused = statement.execute(sql);
    }
  }

  private OptionalLong read(Connection open, String outbox) throws SQLException {
    try {
      return select(open, outbox);
    } catch (SQLException e) {
      open.rollback();
      try {
        update(
            open,
            "create table "
                + MARKS
                + " (outbox varchar(250) not null primary key, part bigint not null)");
        open.commit();
      } catch (SQLException refused) {
        open.rollback(); // another sink may have made it meanwhile; if not, this tells why
        refused.addSuppressed(e);
        return selectOr(open, outbox, refused);
      }
      return OptionalLong.empty();
    }
  }

  private static OptionalLong selectOr(Connection open, String outbox, SQLException otherwise)
      throws SQLException {
    try {
      return select(open, outbox);
    } catch (SQLException e) {
      throw otherwise;
    }
  }

  private static OptionalLong select(Connection open, String outbox) throws SQLException {
    try (PreparedStatement select =
        open.prepareStatement("select part from " + MARKS + " where outbox = ?")) {
      select.setString(1, outbox);
      try (ResultSet found = select.executeQuery()) {
        OptionalLong part = found.next() ? OptionalLong.of(found.getLong(1)) : OptionalLong.empty();
        open.commit();
        return part;
      }
    }
  }

  private Opened opened() throws IOException {
    Opened open = opened;
    if (open == null) {
      throw new IOException("the connection to " + database + " is closed");
    }
    return open;
  }

  @Override
  public boolean has(Map<String, Long> parts) throws Exception {
    try {
      for (Map.Entry<String, Long> part : parts.entrySet()) {
        if (select(opened().connection(), part.getKey()).orElse(0) < part.getValue()) {
          return false;
        }
      }
      return true;
    } catch (SQLException e) {
      throw Failures.told(database, "reading marks", e);
    }
  }

  @Override
  public void write(String outbox, long part, Iterable<Row> rows) throws Exception {
    Opened open = opened();
    try {
      mark(open.connection(), outbox, part);
      open.rows().write(rows);
      open.connection().commit();
      mark = part;
    } catch (SQLException e) {
      throw Failures.told(database, "writing", e);
    }
  }

  private void mark(Connection open, String outbox, long part) throws SQLException, IOException {
    String sql =
        mark < 0
            ? "insert into " + MARKS + " (part, outbox) values (?, ?)"
            : "update " + MARKS + " set part = ? where outbox = ? and part = ?";
    try (PreparedStatement change = open.prepareStatement(sql)) {
      change.setLong(1, part);
      change.setString(2, outbox);
      if (mark >= 0) {
        change.setLong(3, mark);
      }
      if (change.executeUpdate() != 1) {
        throw new IOException("another writer of " + outbox + " was faster");
      }
    }
  }

  @Override
  public void close() {
    Opened open = opened;
    opened = null;
    if (open != null) {
      try {
        open.connection().close();
      } catch (SQLException e) {
        // What was not committed is undone, whoever closes it.
      }
    }
  }
}
