package io.cairn.jdbc;

import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The columns of a database table.
 *
 * @param table the name of the table as the job spells it
 * @param schema the schema of the table as MariaDB or H2 stores it; empty for other databases
 * @param stored the name of the table as MariaDB or H2 stores it; empty for other databases
 */
record Columns(String table, String schema, String stored, List<Column> all) {

  /**
   * A group of related column types. Within a group, databases can convert values from one type to
   * another without parsing text.
   */
  enum Family {
    NUMBER,
    TIME,
    BYTES,
    /** Text, and every type that is written as text, such as JSON and enums. */
    TEXT;

    static Family ofType(int jdbcType) {
      return switch (jdbcType) {
        case Types.BIT, Types.BOOLEAN, Types.TINYINT, Types.SMALLINT, Types.INTEGER -> NUMBER;
        case Types.BIGINT, Types.REAL, Types.FLOAT, Types.DOUBLE -> NUMBER;
        case Types.NUMERIC, Types.DECIMAL -> NUMBER;
        case Types.DATE, Types.TIME, Types.TIMESTAMP -> TIME;
        case Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP_WITH_TIMEZONE -> TIME;
        case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> BYTES;
        default -> TEXT;
      };
    }

    static Family ofValue(Object value) {
      if (value instanceof Number || value instanceof Boolean) {
        return NUMBER;
      }
      return value instanceof Temporal ? TIME : value instanceof byte[] ? BYTES : TEXT;
    }
  }

  /**
   * One column.
   *
   * @param quoted the quoted name, for use in statements
   * @param type the type as the database spells it, such as {@code varchar(3)}
   */
  record Column(String name, String quoted, String type, Family family) {}

  static Columns of(Connection connection, String table) throws SQLException {
    String quote = connection.getMetaData().getIdentifierQuoteString().strip();
    List<Column> all = new ArrayList<>();
    try (Statement none = connection.createStatement();
        var rows = none.executeQuery("select * from " + table + " where 1 = 0")) {
      ResultSetMetaData columns = rows.getMetaData();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        String name = columns.getColumnName(i);
        String quoted = quote + name.replace(quote, quote + quote) + quote;
        all.add(
            new Column(name, quoted, type(columns, i), Family.ofType(columns.getColumnType(i))));
      }
      Dialect dialect = Dialect.of(connection.getMetaData().getDatabaseProductName());
      if (dialect != Dialect.MARIADB && dialect != Dialect.H2) {
        return new Columns(table, "", "", all);
      }
      String schema = Objects.requireNonNullElse(columns.getSchemaName(1), "");
      return new Columns(
          table,
          schema.isEmpty() ? Objects.requireNonNullElse(columns.getCatalogName(1), "") : schema,
          Objects.requireNonNullElse(columns.getTableName(1), ""),
          all);
    }
  }

  private static String type(ResultSetMetaData columns, int i) throws SQLException {
    String name = columns.getColumnTypeName(i);
    int size = columns.getPrecision(i);
    return switch (size > 0 && size < Short.MAX_VALUE ? columns.getColumnType(i) : Types.OTHER) {
      case Types.CHAR, Types.VARCHAR -> name + "(" + size + ")";
      case Types.NUMERIC, Types.DECIMAL -> name + "(" + size + "," + columns.getScale(i) + ")";
      default -> name;
    };
  }

  /**
   * Returns the column whose name matches a component of the job's Java record.
   *
   * @throws IllegalArgumentException if no column matches, or more than one does
   */
  Column of(String component) {
    List<Column> same =
        all.stream().filter(column -> simple(column.name()).equals(simple(component))).toList();
    if (same.size() != 1) {
      throw new IllegalArgumentException(
          "table %s has %s for the component '%s'; its columns are %s; %s"
              .formatted(
                  table,
                  same.isEmpty() ? "no column" : "several columns",
                  component,
                  all.stream().map(Column::name).toList(),
                  same.isEmpty() ? "add the column" : "rename one of them"));
    }
    return same.get(0);
  }

  /** Returns the quoted column names for the given components. */
  List<String> of(List<String> components) {
    return components.stream().map(component -> of(component).quoted()).toList();
  }

  boolean has(String name) {
    return all.stream().anyMatch(column -> column.name().equalsIgnoreCase(name));
  }

  /** Returns the column that an error of PostgreSQL, MariaDB or H2 mentions, if it mentions one. */
  Optional<Column> namedIn(SQLException error) {
    String message = String.valueOf(error.getMessage());
    String before = "(?i)(column (`[^`]*`\\.){0,2}[\"'`]|: \"\")";
    return all.stream()
        .filter(
            column ->
                Pattern.compile(before + Pattern.quote(column.name()) + "[\"'` ]")
                    .matcher(message)
                    .find())
        .findFirst();
  }

  private static String simple(String name) {
    return name.replace("_", "").replace("-", "").replace(" ", "").toLowerCase(Locale.ROOT);
  }
}
