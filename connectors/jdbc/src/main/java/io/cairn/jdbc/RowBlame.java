package io.cairn.jdbc;

import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import io.cairn.jdbc.Columns.Column;
import io.cairn.jdbc.Columns.Family;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the database has refused a row because of the row's values or because of the
 * table's definition. If the definition does not fit the job, every row fails with the same errors
 * that a bad value would cause. Treating those rows as bad records would lose all output.
 */
record RowBlame(Session session, Target target, Row row, SQLException error) {

  /**
   * Returns a description of why the row was refused. The current transaction must be usable,
   * because this method may query the database.
   *
   * @throws IllegalStateException if the table or the job is at fault, and not the row
   */
  Refusal refusal(int index) throws SQLException {
    Columns columns = target.columns();
    Optional<Column> named = columns == null ? Optional.empty() : columns.namedIn(error);
    if (RowErrors.isNullViolation(error)) {
      checkIsWritten(columns, named);
    } else if (columns != null && RowErrors.isConversion(error) && !RowErrors.isRaised(error)) {
      checkTypes(columns, named);
    }
    String where = columns == null ? "" : "table " + columns.table();
    where += named.map(column -> ", column " + column.name() + " " + column.type()).orElse("");
    String reason = RowErrors.reason(session.dialect(), error);
    return new Refusal(
        index, where.isEmpty() ? reason : where + ": " + reason, "" + error.getMessage());
  }

  private void checkIsWritten(@Nullable Columns columns, Optional<Column> named)
      throws SQLException {
    String name = RowErrors.nullColumn(error);
    boolean written;
    if (columns != null && named.isPresent()) {
      written =
          places().mapToObj(target::column).anyMatch(named.get()::equals)
              || new TableChecks(session, columns).isComputed(named.get());
    } else {
      written = mayComeFromRow(name);
    }
    if (!written) {
      throw new IllegalStateException(
          ("%s: the column '%s'%s is NOT NULL, and the job does not write it; give the column a"
                  + " default, or let the job write it")
              .formatted(session.login(), name, columns == null ? "" : " of " + columns.table()));
    }
  }

  /**
   * Guesses whether a NULL in this column may have come from the row. A guess is needed if it is
   * unknown which columns are written. That is the case when the job uses its own SQL statement,
   * and when a trigger writes to another table.
   */
  private boolean mayComeFromRow(String column) {
    String sql = target.writing().sql();
    Pattern named = Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(column) + "(?!\\w)");
    if (!column.isEmpty() && sql.matches("(?is)\\s*insert\\s+into\\s+[^\\s(]+\\s*\\(.*")) {
      return named.matcher(sql).find(); // The statement lists its columns.
    }
    return row.values().stream().anyMatch(Objects::isNull)
        || sql.matches("(?is).*\\b(select|nullif|case|call)\\b.*");
  }

  /**
   * Fails if one of the row's values has the wrong type for its column. A job may legitimately
   * write text to a number or date column and let the database convert it. If the column already
   * holds values, such conversions have presumably worked before. So text counts as the wrong type
   * only if the column holds no value yet.
   */
  private void checkTypes(Columns columns, Optional<Column> named) throws SQLException {
    for (int place : places().toArray()) {
      Column column = target.column(place);
      Object value = row.values().get(place);
      if (value == null
          || !named.orElse(column).equals(column)
          || (column.family() != Family.NUMBER && column.family() != Family.TIME)
          || column.family() == Family.ofValue(value)) {
        continue;
      }
      if (!(value instanceof String) || !new TableChecks(session, columns).holdsValues(column)) {
        throw new IllegalStateException(
            ("%s: the column '%s' of %s has the type %s, and the job writes a %s to it; change the"
                    + " type of the column or of the component '%s'")
                .formatted(
                    session.login(),
                    column.name(),
                    columns.table(),
                    column.type(),
                    value instanceof Number ? "number" : value.getClass().getSimpleName(),
                    target.writing().names().get(place)));
      }
    }
  }

  private IntStream places() {
    return IntStream.range(0, target.writing().components().size());
  }
}
