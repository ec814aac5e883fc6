package io.cairn.jdbc;

import java.util.ArrayList;
import java.util.List;

/**
 * Describes how a sink writes its rows: they are inserted, upserted, applied as changes, or passed
 * to the job's own SQL statement. This description is stored in checkpoints together with the rows
 * that have not been written yet, because a later version of the job may write differently.
 *
 * @param table the name of the table, or empty if rows are written by {@code sql}
 * @param names the names of a row's values, in order
 * @param keys those names that form the key, or none if each row is inserted
 * @param sql the job's own statement with named parameters, or empty if there is a table
 */
record Writing(String table, List<String> names, List<String> keys, String sql) {
  /**
   * The name of an extra value at the end of each row that represents a change. That value holds
   * the row's {@link RowShape}. No component of a Java record can have this name. So a release that
   * does not support changes fails on such rows, instead of mistaking a delete for an upsert.
   */
  private static final String SHAPE = "(change)";

  static Writing insert(String table, List<String> names) {
    return new Writing(table, names, List.of(), "");
  }

  static Writing upsert(String table, List<String> names, List<String> keys) {
    return new Writing(table, names, keys, "");
  }

  static Writing statement(String sql, List<String> names) {
    return new Writing("", names, List.of(), sql);
  }

  static Writing changes(String table, List<String> components, List<String> keys) {
    List<String> names = new ArrayList<>(components);
    names.add(SHAPE);
    return new Writing(table, List.copyOf(names), keys, "");
  }

  boolean ofChanges() {
    return !names.isEmpty() && names.get(names.size() - 1).equals(SHAPE);
  }

  /**
   * Returns the names of the values that come from the job's Java record, which excludes {@link
   * #SHAPE}.
   */
  List<String> components() {
    return ofChanges() ? names.subList(0, names.size() - 1) : names;
  }

  RowShape shapeOf(Row row) {
    return ofChanges()
        ? new RowShape(String.valueOf(row.values().get(names.size() - 1)))
        : RowShape.UPSERT;
  }

  /**
   * Returns the id by which each row refers to this description. It is the same in every process.
   */
  int id() {
    return String.join("\n", table, sql, String.join(",", names), String.join(",", keys))
        .hashCode();
  }
}
