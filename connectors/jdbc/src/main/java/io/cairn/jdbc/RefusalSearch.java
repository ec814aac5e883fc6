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
 * Finds out which rows of a transaction the database refuses. Drivers do not reliably report which
 * row of a batch has failed. So a failing batch is rolled back to an SQL savepoint, and its two
 * halves are tried separately. Accepted rows stay in the transaction, so each row meets the same
 * table contents as in a normal write. A row that fails when it is tried alone is called a suspect.
 * An instance makes one search, in one transaction and on one thread.
 */
final class RefusalSearch {
  /**
   * A search ends after finding this many refused rows. It also ends after {@link #SEARCH_NANOS},
   * provided that it has found at least one. The next search finds the rest.
   */
  private static final int MAX_REFUSALS = 2_000;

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
   * @param deferred whether the error occurred at the commit. In that case, the search must also
   *     check deferred constraints.
   */
  RefusalSearch(Session session, RowWriter writer, Iterable<Row> rows, boolean deferred) {
    this.session = session;
    this.connection = session.connection();
    this.writer = writer;
    this.rows = rows;
    this.deferred = deferred;
  }

  /**
   * Runs the search.
   *
   * @return the refused rows, in order. If there are none and no constraint is deferred, the
   *     transaction now holds all rows.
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
      retryAfterOtherRows();
      undo(start);
      retryInOriginalPositions();
    }
    List<Refusal> refusals = new ArrayList<>();
    for (Suspect one : suspects) {
      Target target = writer.targetOf(one.row());
      refusals.add(new RowBlame(session, target, one.row(), one.error()).refusal(one.index()));
    }
    return refusals;
  }

  /**
   * Returns whether the search can end early. A search with deferred constraints never can, because
   * any later row may satisfy a constraint.
   */
  private boolean hasEnough() {
    return !deferred && !suspects.isEmpty() && (suspects.size() >= MAX_REFUSALS || isLate());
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

  /**
   * Retries the suspects after all other rows are written, because a child row may come before its
   * parent.
   */
  private void retryAfterOtherRows() throws SQLException {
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
   * Retries the suspects at their original positions in the transaction, singly and in pairs.
   *
   * <p>The position matters because some rows are valid only there. For example, a parent row may
   * be deleted only if a later row inserts it again. Pairs are tried because some rows are valid
   * only together, for example two rows that refer to each other. Each try writes the whole
   * transaction, so this step has a time limit.
   */
  private void retryInOriginalPositions() throws SQLException {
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
   * Tries to write some rows.
   *
   * @param keep whether the rows stay in the transaction if the database accepts them
   * @return the error with which the database refuses the rows, or null if it accepts them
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
      connection.releaseSavepoint(before); // Oracle and SQL Server cannot release savepoints.
    }
    return error;
  }

  private void undo(Savepoint savepoint) throws SQLException {
    try {
      connection.rollback(savepoint);
      // The savepoint may be gone: a deadlock on a later row of the batch rolls back the whole
      // transaction.
    } catch (SQLException e) {
      throw new SQLTransientException(
          "the transaction has ended during the search for a refused row", "40000");
    }
  }
}
