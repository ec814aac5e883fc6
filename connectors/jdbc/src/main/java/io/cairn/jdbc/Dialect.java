package io.cairn.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The SQL that differs between kinds of databases: upserts, and the types of Cairn's tables. */
enum Dialect {
  POSTGRESQL("postgresql", "bigint", "timestamp with time zone", "text"),

  /** Databases that support PostgreSQL's {@code on conflict}, but do not have its catalog. */
  ON_CONFLICT("sqlite|duckdb|cockroach", "bigint", "timestamp", "text"),

  MARIADB("mysql|mariadb", "bigint", "datetime", "longtext") {
    /**
     * Returns an upsert that fails if it conflicts with a row that has a different key. MariaDB
     * runs the update clause for a conflict on any unique index, so a plain upsert would overwrite
     * that row. SQL has no expression for raising an error. So the statement provokes an error by
     * using a two-row subquery where a single value is required.
     */
    @Override
    String upsert(String table, List<String> columns, List<String> keys) {
      String sameKey =
          keys.stream()
              .map(key -> key + " <=> values(" + key + ")")
              .collect(Collectors.joining(" and "));
      List<String> others = new ArrayList<>(columns);
      others.remove(keys.get(0));
      return "%1$s on duplicate key update %2$s = if(%3$s, values(%2$s), (%4$s))%5$s"
          .formatted(
              insert(table, columns),
              keys.get(0),
              sameKey,
              "select null union all select null",
              others.isEmpty() ? "" : ", " + each(others, one -> one + " = values(" + one + ")"));
    }
  },

  H2("h2", "bigint", "timestamp with time zone", "clob") {
    @Override
    String upsert(String table, List<String> columns, List<String> keys) {
      return "merge into %s (%s) key (%s) values (%s)"
          .formatted(
              table, String.join(", ", columns), String.join(", ", keys), each(columns, c -> "?"));
    }
  },

  /** Microsoft SQL Server, in which {@code timestamp} is a row version and not a time. */
  SQL_SERVER("sql ?server", "bigint", "datetime2", "varchar(max)"),

  /** Standard SQL, without {@code bigint}, which Oracle lacks. */
  OTHER(".*", "numeric(19)", "timestamp", "clob");

  /**
   * A regular expression that recognizes this dialect's databases. It has to match only a part of
   * the product name.
   */
  private final String products;

  private final String longType;
  private final String timeType;
  private final String textType;

  Dialect(String products, String longType, String timeType, String textType) {
    this.products = products;
    this.longType = longType;
    this.timeType = timeType;
    this.textType = textType;
  }

  /**
   * Returns the dialect of a database.
   *
   * @param product the product name that the driver reports, or the scheme of the URL
   */
  static Dialect of(String product) {
    String name = product.toLowerCase(Locale.ROOT);
    for (Dialect dialect : values()) {
      if (name.matches(".*(" + dialect.products + ").*")) {
        return dialect;
      }
    }
    return OTHER;
  }

  /** Returns whether the driver accepts {@code UUID} objects. If not, they are sent as text. */
  boolean hasUuid() {
    return this == POSTGRESQL || this == ON_CONFLICT || this == H2;
  }

  /**
   * Returns the statement that creates one of Cairn's tables.
   *
   * @param columns the column definitions, in which LONG, TIME and TEXT stand for this dialect's
   *     types
   */
  String createTable(String table, String columns) {
    String typed =
        columns.replace("LONG", longType).replace("TIME", timeType).replace("TEXT", textType);
    return "create table %s (%s)%s"
        .formatted(table, typed, this == MARIADB ? " engine=InnoDB" : "");
  }

  String upsert(String table, List<String> columns, List<String> keys) {
    if (this != POSTGRESQL && this != ON_CONFLICT) {
      throw new IllegalArgumentException(
          "Cairn cannot upsert into %s in this kind of database; use Database.execute"
              .formatted(table));
    }
    List<String> others = new ArrayList<>(columns);
    others.removeAll(keys);
    String change =
        others.isEmpty()
            ? "nothing"
            : "update set " + each(others, column -> column + " = excluded." + column);
    return "%s on conflict (%s) do %s"
        .formatted(insert(table, columns), String.join(", ", keys), change);
  }

  static String insert(String table, List<String> columns) {
    return "insert into %s (%s) values (%s)"
        .formatted(table, String.join(", ", columns), each(columns, column -> "?"));
  }

  static String each(List<String> columns, UnaryOperator<String> part) {
    return columns.stream().map(part).collect(Collectors.joining(", "));
  }
}
