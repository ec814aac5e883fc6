package io.cairn.jdbc;

import io.cairn.jdbc.Columns.Column;
import io.cairn.jdbc.RowStatement.Parameter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the prepared statements that write a sink's rows to one table over one connection. A {@link
 * Writing} says how the rows are written: by insert, by upsert, as changes, or with SQL that the
 * job supplies. The table is checked when an instance is created. This class is not thread-safe.
 */
final class Target {
  /**
   * The maximum number of prepared statements. A partial update omits the columns that have not
   * changed, and each combination of omitted columns needs its own statement. Above the limit, all
   * statements are closed, and prepared again when needed.
   */
  private static final int MAX_STATEMENTS = 64;

  private static final Pattern TABLE_OF_STATEMENT =
      Pattern.compile(
          "(?i)\\s*(?:(?:insert|replace)(?:\\s+ignore)?\\s+into|update(?:\\s+ignore)?"
              + "|delete\\s+from)\\s+(?!low_priority)([\\w.`$]+)");

  private final Session session;
  private final Writing writing;

  /** The columns of the table, or null if the job supplies its own SQL. */
  private final @Nullable Columns columns;

  private final List<Column> written = new ArrayList<>();
  private final List<Integer> keyPlaces;
  private final boolean nullIsKey;
  private final RowStatement whole;
  private final Map<String, RowStatement> byKey = new HashMap<>();

  /**
   * Checks the table and prepares the main statement, in the current transaction.
   *
   * @throws IllegalStateException if the table cannot store the rows as the job intends
   */
  Target(Session session, Writing writing) throws SQLException {
    this.session = session;
    this.writing = writing;
    List<String> names = writing.components();
    this.keyPlaces = writing.keys().stream().distinct().map(names::indexOf).toList();
    if (writing.table().isEmpty()) {
      checkTableOfStatement(session, writing.sql());
      NamedSql sql = NamedSql.parse(writing.sql());
      List<Parameter> parameters =
          sql.names().stream().map(name -> new Parameter(names.indexOf(name), name, null)).toList();
      this.columns = null;
      this.nullIsKey = false;
      this.whole = new RowStatement(session, sql.sql(), parameters);
      return;
    }
    Columns found = Columns.of(session.connection(), writing.table());
    names.forEach(name -> written.add(found.of(name)));
    List<String> all = found.of(names);
    List<Column> keys = writing.keys().stream().distinct().map(found::of).toList();
    TableChecks checks = new TableChecks(session, found);
    checks.requireTransactions();
    String sql = Dialect.insert(writing.table(), all);
    if (!keys.isEmpty()) {
      sql =
          session.dialect().upsert(found.table(), all, keys.stream().map(Column::quoted).toList());
      checks.requireUnique(keys);
    }
    this.columns = found;
    this.nullIsKey = !keys.isEmpty() && checks.nullIsKey(keys);
    List<Parameter> parameters = IntStream.range(0, all.size()).mapToObj(this::parameter).toList();
    this.whole = new RowStatement(session, sql, parameters);
  }

  private static void checkTableOfStatement(Session session, String sql) throws SQLException {
    Matcher table = TABLE_OF_STATEMENT.matcher(sql);
    if (session.dialect() == Dialect.MARIADB && table.lookingAt()) {
      Columns columns;
      try {
        columns = Columns.of(session.connection(), table.group(1));
      } catch (SQLException e) {
        if (Failures.isTransient(session.dialect(), e)) {
          throw e;
        }
        // The check is skipped, because the job's user may be allowed to write the table but not to
        // read it. If the table is missing, the job's statement will report that.
        return;
      }
      new TableChecks(session, columns).requireTransactions();
    }
  }

  Writing writing() {
    return writing;
  }

  @Nullable Columns columns() {
    return columns;
  }

  /**
   * Returns whether a statement upserts whole rows, so that only the last row of each key matters.
   */
  boolean isUpsert(RowStatement statement) {
    return !keyPlaces.isEmpty() && statement.equals(whole);
  }

  List<@Nullable Object> keyOf(Row row) {
    List<@Nullable Object> key = new ArrayList<>(keyPlaces.size());
    keyPlaces.forEach(place -> key.add(row.values().get(place)));
    return key;
  }

  /**
   * Returns whether a row updates only some columns. Such an update requires that the table already
   * has a row with the same key.
   */
  boolean isPartialUpdate(Row row) {
    RowShape shape = writing.shapeOf(row);
    return !shape.isDelete() && !shape.isComplete();
  }

  /** Returns the statement for a row that is not a partial update. */
  RowStatement statementFor(Row row) throws SQLException {
    RowShape shape = writing.shapeOf(row);
    checkKey(row, shape);
    return shape.isDelete()
        ? whereKey("delete from " + writing.table(), new ArrayList<>(), row)
        : whole;
  }

  /**
   * Updates only those columns for which the change has a value. This method never inserts a row,
   * because it would have to invent values for the other columns.
   */
  void updatePartly(Row row) throws SQLException {
    RowShape shape = writing.shapeOf(row);
    checkKey(row, shape);
    List<Parameter> parameters = new ArrayList<>();
    StringJoiner set = new StringJoiner(", ", "update " + writing.table() + " set ", "");
    for (int place = 0; place < writing.components().size(); place++) {
      if (shape.knows(place) && !keyPlaces.contains(place)) {
        set.add(column(place).quoted() + " = ?");
        parameters.add(parameter(place));
      }
    }
    if (!parameters.isEmpty()) {
      RowStatement update = whereKey(set.toString(), parameters, row);
      long unused = update.bind(row);
      if (update.statement().executeUpdate() > 0) {
        return;
      }
    }
    // Some drivers do not count an updated row whose values stay the same, so a query checks
    // whether the row exists.
    RowStatement select = whereKey("select 1 from " + writing.table(), new ArrayList<>(), row);
    long unused = select.bind(row);
    try (ResultSet found = select.statement().executeQuery()) {
      if (!found.next()) {
        throw new UnwritableRowException(
            "the change leaves out unchanged values, and there is no row with its key to keep them"
                + " from; have the source log whole rows (in PostgreSQL: REPLICA IDENTITY FULL)");
      }
    }
  }

  private void checkKey(Row row, RowShape shape) throws UnwritableRowException {
    for (int i = 0; i < keyPlaces.size(); i++) {
      int place = keyPlaces.get(i);
      if (!shape.knows(place)) {
        throw new UnwritableRowException(
            ("the change has no value for the key component '%s'; have the source log it (in"
                    + " PostgreSQL: REPLICA IDENTITY FULL)")
                .formatted(writing.names().get(place)));
      }
      if (row.values().get(place) == null && !nullIsKey) {
        throw new UnwritableRowException(
            ("the key component '%s' is NULL, and the unique index treats NULLs as distinct;"
                    + " give it a value, or in PostgreSQL make the index NULLS NOT DISTINCT")
                .formatted(writing.names().get(place)));
      }
    }
  }

  private RowStatement whereKey(String start, List<Parameter> parameters, Row row)
      throws SQLException {
    StringJoiner sql = new StringJoiner(" and ", start + " where ", "");
    for (int place : keyPlaces) {
      if (row.values().get(place) == null) {
        sql.add(column(place).quoted() + " is null");
      } else {
        sql.add(column(place).quoted() + " = ?");
        parameters.add(parameter(place));
      }
    }
    RowStatement known = byKey.get(sql.toString());
    if (known == null) {
      known = new RowStatement(session, sql.toString(), parameters);
      byKey.put(sql.toString(), known);
    }
    return known;
  }

  private Parameter parameter(int place) {
    return new Parameter(place, writing.names().get(place), column(place).family());
  }

  /**
   * Returns the column for the value at the given index. Do not call this method if the job
   * supplies its own SQL.
   */
  Column column(int place) {
    return written.get(place);
  }

  /** Returns whether so many statements are prepared that they should be released. */
  boolean isCrowded() {
    return byKey.size() > MAX_STATEMENTS;
  }

  void close() throws SQLException {
    whole.statement().close();
    for (RowStatement statement : byKey.values()) {
      statement.statement().close();
    }
  }
}
