package io.cairn.jdbc;

import io.cairn.jdbc.Columns.Column;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that a table has the properties on which a sink depends, such as support for transactions
 * and a unique key. This class is not thread-safe.
 */
record TableChecks(Session session, Columns columns) {
  private static final String NO_INDEX_FOR_CONFLICT = "42P10";
  private static final int FIRST_POSTGRES_WITH_NULLS_NOT_DISTINCT = 15;

  /** Refuses a table whose rows would stay when their transaction is rolled back. */
  void requireTransactions() throws SQLException {
    if (session.dialect() != Dialect.MARIADB) {
      return;
    }
    List<String> engines =
        session.query(
            "select t.engine from information_schema.tables t join information_schema.engines e"
                + " on e.engine = t.engine where t.table_schema = ? and t.table_name = ?"
                + " and e.transactions <> 'YES'",
            columns.schema(),
            columns.stored());
    if (!engines.isEmpty()) {
      throw new IllegalStateException(
          ("%s: table %s has the engine %s, which has no transactions, so rows could be written"
                  + " twice; run: alter table %s engine=InnoDB")
              .formatted(session.login(), columns.table(), engines.get(0), columns.table()));
    }
  }

  /**
   * Refuses a table that could hold two rows with the same key. SQLite needs no check, because
   * SQLite itself rejects an upsert into such a table.
   */
  void requireUnique(List<Column> keys) throws SQLException {
    String list = keys.stream().map(Column::quoted).collect(Collectors.joining(", "));
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    keys.forEach(key -> names.add(key.name()));
    boolean unique =
        switch (session.dialect()) {
          case POSTGRESQL -> postgresFindsIndex(list);
          case MARIADB -> isView() || mariaDbIndexes().stream().anyMatch(names::containsAll);
          case H2 -> reportedIndexes().stream().anyMatch(names::containsAll);
          default -> true;
        };
    if (!unique) {
      throw new IllegalStateException(
          ("%s: table %s has no unique index on the key %s; use the columns of a unique"
                  + " index as the key, or run: alter table %s add unique (%s)")
              .formatted(session.login(), columns.table(), names, columns.table(), list));
    }
  }

  /**
   * Returns the unique keys whose values all come from these components, as far as the database
   * tells. A key with a generated column takes the same row twice.
   */
  List<Set<String>> uniqueKeysWithin(List<String> components) {
    Set<String> written = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    components.forEach(name -> written.add(columns.of(name).name()));
    try {
      List<Set<String>> keys =
          switch (session.dialect()) {
            case POSTGRESQL -> postgresIndexes();
            case MARIADB -> mariaDbIndexes();
            default -> reportedIndexes();
          };
      return keys.stream().filter(written::containsAll).toList();
    } catch (SQLException untold) {
      return List.of(); // The keys only serve a warning, which must not fail a check.
    }
  }

  private List<Set<String>> postgresIndexes() throws SQLException {
    return session
        .query(
            "select string_agg(a.attname, chr(10)) from pg_index i join pg_attribute a"
                + " on a.attrelid = i.indrelid and a.attnum = any (i.indkey)"
                + " where i.indrelid = ?::regclass and i.indisunique group by i.indexrelid",
            columns.table())
        .stream()
        .map(index -> index.lines().collect(Collectors.toSet()))
        .toList();
  }

  /**
   * Asks PostgreSQL's planner whether it can upsert by these keys. The planner knows best which
   * indexes count, also for views and partitions.
   */
  private boolean postgresFindsIndex(String keys) throws SQLException {
    try {
      session.execute(
          "explain insert into %1$s (%2$s) select %2$s from %1$s on conflict (%2$s) do nothing"
              .formatted(columns.table(), keys));
      return true;
    } catch (SQLException e) {
      if (Failures.state(e).equals(NO_INDEX_FOR_CONFLICT)) {
        return false;
      }
      throw e;
    }
  }

  /** Returns whether the table is a view, for which MariaDB lists no indexes. */
  private boolean isView() throws SQLException {
    return session
        .query(
            "select table_type from information_schema.tables"
                + " where table_schema = ? and table_name = ?",
            columns.schema(),
            columns.stored())
        .contains("VIEW");
  }

  private List<Set<String>> mariaDbIndexes() throws SQLException {
    try (Statement show = session.connection().createStatement();
        ResultSet found = show.executeQuery("show index from " + columns.table())) {
      return uniqueIndexes(found, "Key_name");
    }
  }

  private List<Set<String>> reportedIndexes() throws SQLException {
    try (ResultSet found =
        session
            .connection()
            .getMetaData()
            .getIndexInfo(null, columns.schema(), columns.stored(), true, true)) {
      return uniqueIndexes(found, "INDEX_NAME");
    }
  }

  private static List<Set<String>> uniqueIndexes(ResultSet found, String nameColumn)
      throws SQLException {
    Map<String, Set<String>> indexes = new HashMap<>();
    while (found.next()) {
      if (!found.getBoolean("NON_UNIQUE")) {
        indexes
            .computeIfAbsent(found.getString(nameColumn), name -> new HashSet<>())
            .add(String.valueOf(found.getString("COLUMN_NAME")));
      }
    }
    return List.copyOf(indexes.values());
  }

  /** Returns whether a unique index on the key treats NULL as an ordinary value. */
  boolean nullIsKey(List<Column> keys) throws SQLException {
    if (session.dialect() != Dialect.POSTGRESQL
        || session.connection().getMetaData().getDatabaseMajorVersion()
            < FIRST_POSTGRES_WITH_NULLS_NOT_DISTINCT) {
      return false;
    }
    Set<String> names = keys.stream().map(Column::name).collect(Collectors.toSet());
    return session
        .query(
            "select string_agg(a.attname, chr(10)) from pg_index i join pg_attribute a"
                + " on a.attrelid = i.indrelid"
                + " and a.attnum = any ((i.indkey::int2[])[0:i.indnkeyatts - 1])"
                + " where i.indrelid = ?::regclass and i.indisunique and i.indnullsnotdistinct"
                + " and i.indisvalid and i.indpred is null and i.indexprs is null"
                + " group by i.indexrelid",
            columns.table())
        .stream()
        .anyMatch(index -> index.lines().collect(Collectors.toSet()).equals(names));
  }

  /**
   * Returns whether an expression or a trigger may compute a column from the other values of its
   * row.
   */
  boolean isComputed(Column column) throws SQLException {
    String sql =
        switch (session.dialect()) {
          case POSTGRESQL ->
              "select 1 from pg_attribute a where a.attrelid = ?::regclass and a.attname = ?"
                  + " and (a.atthasdef or exists (select 1 from pg_trigger t join pg_proc p"
                  + " on p.oid = t.tgfoid where t.tgrelid = a.attrelid"
                  + " and strpos(lower(p.prosrc), lower('new.' || a.attname)) > 0))";
          case MARIADB ->
              "select 1 from information_schema.triggers where event_object_table = ?"
                  + " and instr(lower(action_statement), lower(concat('new.', ?))) > 0";
          default -> "";
        };
    String table = session.dialect() == Dialect.MARIADB ? columns.stored() : columns.table();
    return !sql.isEmpty() && !session.query(sql, table, column.name()).isEmpty();
  }

  /** Returns whether any row has a value other than NULL in a column. */
  boolean holdsValues(Column column) throws SQLException {
    try (Statement select = session.connection().createStatement()) {
      select.setMaxRows(1);
      try (ResultSet found =
          select.executeQuery(
              "select 1 from %s where %s is not null"
                  .formatted(columns.table(), column.quoted()))) {
        return found.next();
      }
    }
  }
}
