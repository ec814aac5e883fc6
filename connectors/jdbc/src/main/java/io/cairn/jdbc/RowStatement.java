package io.cairn.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.jdbc.Columns.Family;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A prepared statement, and how the values of a row become its parameters. Of one thread. */
final class RowStatement {
  /** An upper bound for a number or a time in a statement, with its quotes and its comma. */
  private static final int SMALL_VALUE_BYTES = 48;

  /** UTF-8 needs up to three bytes for a char; one that is escaped needs two. */
  private static final int MOST_BYTES_OF_CHAR = 3;

  private final Session session;
  private final Dialect dialect;
  private final String sql;
  private final PreparedStatement statement;
  private final List<Parameter> parameters;
  private final ZoneRules machineZone = ZoneId.systemDefault().getRules();

  /**
   * One parameter.
   *
   * @param place of its value in a row
   * @param family of its column; null in a job's own statement, where the column is not known
   */
  record Parameter(int place, String component, @Nullable Family family) {}

  RowStatement(Session session, String sql, List<Parameter> parameters) throws SQLException {
    this.session = session;
    this.dialect = session.dialect();
    this.sql = sql;
    this.statement = session.connection().prepareStatement(sql);
    this.parameters = parameters;
  }

  PreparedStatement statement() {
    return statement;
  }

  /**
   * Sets the parameters to the values of a row.
   *
   * @return an upper bound of the bytes that the statement has with them
   */
  long bind(Row row) throws SQLException {
    long bytes = sql.length();
    for (int i = 0; i < parameters.size(); i++) {
      Parameter parameter = parameters.get(i);
      Object value = row.values().get(parameter.place());
      bytes += SMALL_VALUE_BYTES;
      if (value instanceof String text) {
        bytes += (long) MOST_BYTES_OF_CHAR * text.length();
      } else if (value instanceof byte[] array) {
        bytes += 2L * array.length;
      }
      try {
        set(i + 1, parameter, value);
      } catch (RuntimeException e) { // Drivers throw these for times beyond their range.
        throw unwritable(parameter, "a value that the driver cannot send");
      }
    }
    if (bytes > session.statementBytes() && escapedBytes(row) > session.statementBytes()) {
      // The server would close the connection, which looks like an outage.
      throw new UnwritableRowException(
          "the row is larger than the %d bytes that the server takes%s"
              .formatted(
                  session.statementBytes(),
                  dialect == Dialect.MARIADB ? " (max_allowed_packet)" : ""));
    }
    return bytes;
  }

  private void set(int index, Parameter parameter, @Nullable Object value) throws SQLException {
    if (value instanceof Instant) {
      throw unwritable(parameter, "a time beyond the calendar");
    } else if (dialect == Dialect.POSTGRESQL) {
      setInPostgres(index, parameter, value);
    } else if (value instanceof UUID && !dialect.hasUuid()) {
      statement.setString(index, value.toString());
    } else if (dialect == Dialect.MARIADB && value instanceof OffsetDateTime time) {
      // The driver would convert it to the machine's zone; it is in UTC, as the session is.
      statement.setObject(index, time.toLocalDateTime());
    } else if (dialect == Dialect.MARIADB
        && value instanceof Long
        && parameter.family() == Family.TEXT) {
      // Compared as numbers, the key 1 would match the rows '01' and '1.0' too.
      statement.setString(index, value.toString());
    } else if (dialect == Dialect.MARIADB && !isFinite(value)) {
      throw unwritable(parameter, "a number that is not finite");
    } else {
      statement.setObject(index, value);
    }
  }

  /** Text without a type takes that of its column: an enum, JSON, a UUID, an address. */
  private void setInPostgres(int index, Parameter parameter, @Nullable Object value)
      throws SQLException {
    if (parameter.family() == Family.TEXT && (value instanceof String || value instanceof UUID)) {
      statement.setObject(index, value.toString(), Types.OTHER);
    } else if (value instanceof LocalDateTime time && isSkippedHere(time)) {
      statement.setObject(index, time.toString(), Types.OTHER); // The driver would move it.
    } else {
      statement.setObject(index, value);
    }
  }

  /** Whether the machine's clocks skip this time when summer time begins. */
  private boolean isSkippedHere(LocalDateTime time) {
    return !machineZone.isFixedOffset() && machineZone.getValidOffsets(time).isEmpty();
  }

  private static boolean isFinite(@Nullable Object value) {
    return !(value instanceof Double || value instanceof Float)
        || Double.isFinite(((Number) value).doubleValue());
  }

  private long escapedBytes(Row row) {
    long sum = sql.length() + (long) SMALL_VALUE_BYTES * parameters.size();
    for (Parameter parameter : parameters) {
      Object value = row.values().get(parameter.place());
      Object encoded = value instanceof String text ? text.getBytes(UTF_8) : value;
      if (encoded instanceof byte[] bytes) {
        for (byte one : bytes) {
          sum += one == 0 || one == '\'' || one == '"' || one == '\\' ? 2 : 1;
        }
      }
    }
    return sum;
  }

  private static UnwritableRowException unwritable(Parameter parameter, String what) {
    return new UnwritableRowException("the component '" + parameter.component() + "' is " + what);
  }
}
