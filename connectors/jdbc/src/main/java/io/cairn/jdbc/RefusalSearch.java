package io.cairn.jdbc;

import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a transaction that the database refuses. Drivers do not reliably tell which row
 * of a batch has failed, so a batch that fails is rolled back to a savepoint and tried in halves.
 * Each row is tried after the good ones before it, as it would be written. One search is made in
 * one transaction, by one thread.
 */
final class RefusalSearch {
  /** A search that has found so many, or any after this time, ends; the next round finds more. */
  private static final int MOST_REFUSALS = 2_000;

  private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final Session session;
  private final Connection connection;
  private final RowWriter writer;
  private final Iterable<Row> rows;
  private final boolean deferred;
  private final List<Suspect> suspects = new ArrayList<>();
  private long begunNanos = System.nanoTime();

  private record Suspect(int index, Row row, SQLException error) {}

  /**
   * Prepares a search.
   *
   * @param deferred whether the commit has failed, so that deferred constraints must be checked
   */
  RefusalSearch(Session session, RowWriter writer, Iterable<Row> rows, boolean deferred) {
    this.session = session;
    this.connection = session.connection();
    this.writer = writer;
    this.rows = rows;
    this.deferred = deferred;
  }

  /**
   * Searches.
   *
   * @return in the order of the rows. If there are none and no constraint is deferred, the
   *     transaction holds all rows.
   */
  List<Refusal> run() throws SQLException {
    Savepoint start = connection.setSavepoint();
    int first = 0;
    for (Iterator<Row> rest = rows.iterator(); rest.hasNext() && !hasEnough(); ) {
      List<Row> batch = new ArrayList<>();
      while (rest.hasNext() && batch.size() < RowWriter.ROWS_IN_BATCH) {
        batch.add(rest.next());
      }
      bisect(batch, first);
      first += batch.size();
    }
    if (deferred) {
      clearThoseThatLaterRowsMend();
      undo(start);
      clearThoseThatPassInPlace();
    }
    List<Refusal> refusals = new ArrayList<>();
    for (Suspect one : suspects) {
      Target target = writer.targetOf(one.row());
      refusals.add(new RowBlame(session, target, one.row(), one.error()).refusal(one.index()));
    }
    return refusals;
  }

  /** A deferred constraint may be satisfied by any later row, so that search goes to the end. */
  private boolean hasEnough() {
    return !deferred && !suspects.isEmpty() && (suspects.size() >= MOST_REFUSALS || isLate());
  }

  private boolean isLate() {
    return System.nanoTime() - begunNanos > SEARCH_NANOS;
  }

  private void bisect(List<Row> some, int first) throws SQLException {
    SQLException error = hasEnough() ? null : attempt(some, true);
    if (error == null) {
      return;
    }
    if (some.size() == 1) {
      suspects.add(new Suspect(first, some.get(0), error));
    } else {
      int half = some.size() / 2;
      bisect(some.subList(0, half), first);
      bisect(some.subList(half, some.size()), first + half);
    }
  }

  /** A child may come before its parent. */
  private void clearThoseThatLaterRowsMend() throws SQLException {
    for (int before = Integer.MAX_VALUE; suspects.size() < before; ) {
      before = suspects.size();
      for (int i = suspects.size() - 1; i >= 0; i--) {
        if (attempt(List.of(suspects.get(i).row()), true) == null) {
          suspects.remove(i);
        }
      }
    }
  }

  /**
   * A row may be valid only in its own place, as a delete before the insert of the same parent, or
   * only with another, as two rows that refer to each other. Each try writes the whole transaction,
   * so this ends in time.
   */
  private void clearThoseThatPassInPlace() throws SQLException {
    begunNanos = System.nanoTime();
    List<Suspect> all = List.copyOf(suspects);
    for (int distance = 0; distance < all.size(); distance++) {
      for (int i = 0; i + distance < all.size() && !isLate(); i++) {
        List<Suspect> others = new ArrayList<>(suspects);
        others.removeAll(List.of(all.get(i), all.get(i + distance)));
        if (!others.isEmpty()
            && others.size() < suspects.size()
            && attempt(without(others), false) == null) {
          suspects.retainAll(others);
        }
      }
    }
  }

  private List<Row> without(List<Suspect> left) {
    Set<Integer> indexes = left.stream().map(Suspect::index).collect(Collectors.toSet());
    List<Row> others = new ArrayList<>();
    int index = 0;
    for (Row row : rows) {
      if (!indexes.contains(index++)) {
        others.add(row);
      }
    }
    return others;
  }

  /**
   * Tries to write rows.
   *
   * @param keep whether they stay in the transaction if the database takes them
   * @return why the database refuses them; null if it takes them
   */
  private @Nullable SQLException attempt(List<Row> some, boolean keep) throws SQLException {
    Savepoint before = connection.setSavepoint();
    SQLException error = null;
    try {
      if (deferred) {
        session.execute("set constraints all deferred");
      }
      writer.writeEach(some);
      if (deferred) {
        session.execute("set constraints all immediate");
      }
    } catch (SQLException e) {
      if (!RowErrors.concernsRow(session.dialect(), e)) {
        throw e;
      }
      error = Failures.unwrapped(e);
    }
    if (error != null || !keep) {
      undo(before);
    }
    if (session.dialect() != Dialect.OTHER && session.dialect() != Dialect.SQL_SERVER) {
      connection.releaseSavepoint(before); // Oracle and SQL Server cannot.
    }
    return error;
  }

  private void undo(Savepoint savepoint) throws SQLException {
    try {
      connection.rollback(savepoint);
    } catch (SQLException e) { // A deadlock later in the batch takes the savepoints with it.
      throw new SQLTransientException(
          "the transaction has ended during the search for a refused row", "40000");
    }
  }
}
