package io.cairn.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes rows over one connection, in order and in JDBC batches. This class is not thread-safe. */
final class RowWriter {
  static final int ROWS_IN_BATCH = 1_000;

  /**
   * Tables are checked again after this time, because an index may be dropped while a job is
   * running.
   */
  private static final long CHECKS_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Session session;
  private final Map<Integer, Writing> writings;
  private final Map<Integer, Target> targets = new HashMap<>();

  /**
   * Whether the driver may merge a batch into one statement. Such a statement must not contain a
   * key twice.
   */
  private final boolean joinsBatches;

  private long checkedNanos = System.nanoTime();

  /**
   * Creates a writer. It prepares no statement until the first row arrives.
   *
   * @param writings all known ways of writing, by id
   */
  RowWriter(Session session, Map<Integer, Writing> writings) {
    this.session = session;
    this.writings = writings;
    this.joinsBatches = session.login().sets("reWriteBatchedInserts");
  }

  /** Writes the rows of a transaction. A row may be omitted if a later row overwrites it. */
  void write(Iterable<Row> rows) throws SQLException {
    if (System.nanoTime() - checkedNanos > CHECKS_NANOS
        || targets.values().stream().anyMatch(Target::isCrowded)) {
      for (Target target : targets.values()) {
        target.close();
      }
      targets.clear();
      checkedNanos = System.nanoTime();
    }
    write(rows, joinsBatches);
  }

  /** Writes all given rows, without omitting any. */
  void writeEach(Iterable<Row> rows) throws SQLException {
    write(rows, false);
  }

  private void write(Iterable<Row> rows, boolean lastOfKey) throws SQLException {
    List<Row> batch = new ArrayList<>();
    Target target = null;
    RowStatement current = null;
    int id = 0;
    for (Row row : rows) {
      if (target == null || row.writing() != id) {
        id = row.writing();
        target = targetOf(row);
      }
      RowStatement next = target.isPartialUpdate(row) ? null : target.statementFor(row);
      if (current != null && (!current.equals(next) || batch.size() == ROWS_IN_BATCH)) {
        execute(current, batch, lastOfKey);
        batch.clear();
      }
      current = next;
      if (next == null) {
        target.updatePartly(row);
      } else {
        batch.add(row);
      }
    }
    if (current != null) {
      execute(current, batch, lastOfKey);
    }
  }

  private void execute(RowStatement to, List<Row> batch, boolean lastOfKey) throws SQLException {
    Target target = targetOf(batch.get(0));
    to.statement().clearBatch(); // A bad row may have left the previous batch unfinished.
    long bytes = 0;
    for (Row row : lastOfKey && target.isUpsert(to) ? lastOfEachKey(target, batch) : batch) {
      long more = to.bind(row);
      if (bytes > 0 && bytes + more > session.statementBytes()) {
        // Drivers may send a batch as one statement, which must not exceed the server's limit.
        var unused = to.statement().executeBatch();
        bytes = 0;
        more = to.bind(row);
      }
      to.statement().addBatch();
      bytes += more;
    }
    var unused = to.statement().executeBatch();
  }

  private static Iterable<Row> lastOfEachKey(Target target, List<Row> batch) {
    Map<List<@Nullable Object>, Row> last = new LinkedHashMap<>();
    batch.forEach(row -> last.put(target.keyOf(row), row));
    return last.values();
  }

  Target targetOf(Row row) throws SQLException {
    Target known = targets.get(row.writing());
    if (known == null) {
      known = new Target(session, writingOf(row));
      targets.put(row.writing(), known);
    }
    return known;
  }

  Writing writingOf(Row row) {
    Writing writing = writings.get(row.writing());
    if (writing == null) {
      throw new IllegalStateException(
          "some waiting rows were staged by an unknown version of the job");
    }
    return writing;
  }
}
