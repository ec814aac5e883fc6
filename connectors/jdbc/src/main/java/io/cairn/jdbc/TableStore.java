package io.cairn.jdbc;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.OperatorState;
import io.cairn.api.Preflight;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.outbox.OutboxStore;
import io.cairn.api.outbox.RefusedRecord;
import io.cairn.api.outbox.RefusedRecordsException;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the batches of an outbox to database tables. An outbox holds a sink's output until its
 * checkpoint is complete, and then delivers that output in numbered batches. The outbox's mark is
 * the number of the last batch that was written, and is stored in a row of the database.
 *
 * <p>Each transaction first changes the mark, and then writes the dead letters and the rows. The
 * mark comes first because its row lock keeps out other writers of the same outbox. Without that
 * lock, another writer could insert the same rows first, and the database would refuse this
 * writer's rows as duplicates.
 */
final class TableStore implements OutboxStore<Row>, Preflight {
  /**
   * The maximum number of {@link Writing}s that are kept in operator state. A {@code Writing}
   * describes how rows are written. Those of older versions of the job are kept, because rows in
   * the outbox may still refer to them.
   */
  private static final int MAX_WRITINGS = 100;

  private final Database database;
  private final Login login;
  private final Writing writing;
  private final Map<Integer, Writing> known = new HashMap<>();

  /** The open connection, if there is one. Any thread may close it. */
  private volatile @Nullable Connection connection;

  private volatile @Nullable Opened opened;

  /** The mark of the outbox that was taken over last. */
  private long mark;

  private record Opened(
      Session session, MarkTable marks, DeadLetterTable deadLetters, RowWriter rows) {}

  private record Transaction(
      String outbox, long batch, Iterable<Row> rows, List<RefusedRecord<Row>> deadLetters) {}

  TableStore(Database database, Writing writing) {
    this.database = database;
    this.login = database.access();
    this.writing = writing;
    known.put(writing.id(), writing);
  }

  @Override
  public void preflight(TaskContext context) throws Exception {
    TablePreflight.run(login, writing, context::report);
  }

  @Override
  public void open(TaskContext context) {
    OperatorState<Writing> kept =
        context.operatorState(
            "jdbc-writings",
            Serializers.records(Writing.class),
            OperatorState.Redistribution.UNION);
    List<Writing> all = new ArrayList<>(List.of(writing));
    kept.get().stream().filter(one -> !all.contains(one)).distinct().forEach(all::add);
    kept.set(all.subList(0, Math.min(all.size(), MAX_WRITINGS)));
    all.forEach(one -> known.put(one.id(), one));
  }

  @Override
  public String describe() {
    return login.describe();
  }

  @Override
  public BadRecordPolicy badRecordPolicy() {
    return database.policy().orElse(BadRecordPolicy.fail());
  }

  @Override
  public boolean hasChosenPolicy() {
    return database.policy().isPresent();
  }

  @Override
  public String textOf(Row row) {
    Writing ofRow = known.get(row.writing());
    return ofRow == null ? row.values().toString() : DeadLetterTable.json(ofRow, row);
  }

  /**
   * Returns true regardless of the job's bad-record policy. If a job is stuck on a bad record, an
   * administrator may switch its policy to dead letters at any time.
   */
  @Override
  public boolean takesDeadLetters() {
    return true;
  }

  @Override
  public OptionalLong takeOver(String outbox) throws Exception {
    close();
    Connection open = login.connect();
    connection = open;
    Session session;
    try {
      session = Session.on(login, open, !writing.keys().isEmpty());
    } catch (SQLException e) {
      throw Failures.translate(login, login.dialect(), "setting up the connection", e);
    }
    try {
      MarkTable marks = new MarkTable(session);
      DeadLetterTable deadLetters = new DeadLetterTable(session, database.deadLetters());
      opened = new Opened(session, marks, deadLetters, new RowWriter(session, known));
      OptionalLong found = marks.read(outbox);
      mark = found.orElse(-1);
      return found;
    } catch (SQLException e) {
      throw ofMarks(session, e);
    }
  }

  private Exception ofMarks(Session session, SQLException thrown) {
    Dialect dialect = session.dialect();
    String doing = "using the table " + MarkTable.NAME;
    return Failures.isOfPool(thrown)
        ? Failures.translate(login, dialect, doing, thrown)
        : Failures.translate(login, dialect, doing, thrown, MarkTable.advice(dialect));
  }

  private Opened opened() throws IOException {
    Opened open = opened;
    if (open == null) {
      throw new IOException("the connection to " + database + " is closed");
    }
    return open;
  }

  @Override
  public boolean has(Map<String, Long> batches) throws Exception {
    Opened open = opened();
    try {
      for (Map.Entry<String, Long> batch : batches.entrySet()) {
        if (open.marks().read(batch.getKey()).orElse(0) < batch.getValue()) {
          return false;
        }
      }
      return true;
    } catch (SQLException e) {
      throw ofMarks(open.session(), e);
    }
  }

  @Override
  public void write(String outbox, long batch, Iterable<Row> rows) throws Exception {
    write(outbox, batch, rows, List.of());
  }

  @Override
  public void write(
      String outbox, long batch, Iterable<Row> rows, List<RefusedRecord<Row>> deadLetters)
      throws Exception {
    Opened open = opened();
    Transaction transaction = new Transaction(outbox, batch, rows, deadLetters);
    boolean committed = false;
    try {
      writeRows(open, transaction);
      commit(open, transaction);
      mark = batch;
      committed = true;
    } catch (SQLException e) {
      throw Failures.translate(login, open.session().dialect(), "writing", e);
    } finally {
      if (!committed) {
        // Closing releases the locks, so that no other writer has to wait until the next try.
        close();
      }
    }
  }

  private void writeRows(Opened open, Transaction transaction) throws Exception {
    begin(open, transaction);
    try {
      open.rows().write(transaction.rows());
    } catch (SQLException e) {
      if (!RowErrors.concernsRow(open.session().dialect(), e)) {
        throw e;
      }
      search(open, transaction, false); // If the search finds no bad row, it has written all rows.
    }
  }

  private void commit(Opened open, Transaction transaction) throws Exception {
    Dialect dialect = open.session().dialect();
    try {
      // COMMIT POINT: from here on others see the rows, the dead letters and the mark.
      open.session().connection().commit();
    } catch (SQLException e) {
      if (dialect != Dialect.POSTGRESQL || !RowErrors.concernsRow(dialect, e)) {
        throw e;
      }
      search(open, transaction, true);
      throw new IOException(login + ": committing: " + RowErrors.reason(dialect, e));
    }
  }

  private void search(Opened open, Transaction transaction, boolean deferred) throws Exception {
    open.session().connection().rollback();
    begin(open, transaction);
    List<Refusal> refusals =
        new RefusalSearch(open.session(), open.rows(), transaction.rows(), deferred).run();
    if (!refusals.isEmpty()) {
      throw new RefusedRecordsException(refusals);
    }
  }

  /** Begins a transaction, changes the mark and writes the dead letters. */
  private void begin(Opened open, Transaction transaction) throws Exception {
    DeadLetterTable letters = open.deadLetters();
    boolean hasLetters = !transaction.deadLetters().isEmpty();
    try {
      if (hasLetters) {
        letters.prepare();
      }
      changeMark(open, transaction);
      if (hasLetters) {
        letters.write(transaction.deadLetters(), open.rows());
      }
    } catch (SQLException e) {
      Dialect dialect = open.session().dialect();
      throw Failures.translate(login, dialect, "writing dead letters", e, letters.advice());
    }
  }

  private void changeMark(Opened open, Transaction transaction) throws Exception {
    try {
      open.session().begin();
      open.marks().change(transaction.outbox(), mark, transaction.batch());
    } catch (SQLException e) {
      throw ofMarks(open.session(), e);
    }
  }

  @Override
  public void close() {
    Connection open = connection;
    connection = null;
    opened = null;
    if (open == null) {
      return;
    }
    try (open) {
      // Oracle's driver commits when it is closed, so it needs a rollback. Other drivers roll back
      // by themselves, and an explicit rollback could block on the server.
      if (login.dialect() == Dialect.OTHER && !open.getAutoCommit()) {
        open.rollback();
      }
    } catch (SQLException e) {
      // The connection is broken, so the server undoes what was not committed.
    }
  }
}
