package io.cairn.jdbc;

import java.util.ArrayList;
import java.util.List;

/**
 * How rows are written. It is kept with those that wait, as a later version of the job may write in
 * another way.
 *
 * @param table empty: by the statement
 * @param names of the values of a row, in their order
 * @param keys of these; none: each is a new row
 * @param sql with names for values, if there is no table
 */
record Writing(String table, List<String> names, List<String> keys, String sql) {
  /**
   * Names the last value of a change, its {@link RowShape}. No component can have this name, so a
   * release that knows no changes fails on such rows and does not take a delete for an upsert.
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

  /** The names of the record's components. */
  List<String> components() {
    return ofChanges() ? names.subList(0, names.size() - 1) : names;
  }

  RowShape shapeOf(Row row) {
    return ofChanges()
        ? new RowShape(String.valueOf(row.values().get(names.size() - 1)))
        : RowShape.UPSERT;
  }

  /** Stands for it in each row; the same in each process. */
  int id() {
    return String.join("\n", table, sql, String.join(",", names), String.join(",", keys))
        .hashCode();
  }
}
