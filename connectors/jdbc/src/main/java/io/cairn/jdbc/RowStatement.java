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

/**
 * A prepared statement that takes its parameters from the values of a row. This class is not
 * thread-safe.
 */
final class RowStatement {
  /**
   * An upper bound on the bytes of a number or a time in a statement, including quotes and a comma.
   */
  private static final int SMALL_VALUE_BYTES = 48;

  /**
   * An upper bound on the bytes that one {@code char} takes in a statement. UTF-8 needs at most
   * three. Escaping does not raise the bound, because it only turns one-byte characters into two
   * bytes.
   */
  private static final int MAX_BYTES_OF_CHAR = 3;

  private final Session session;
  private final Dialect dialect;
  private final String sql;
  private final PreparedStatement statement;
  private final List<Parameter> parameters;
  private final ZoneRules machineZone = ZoneId.systemDefault().getRules();

  /**
   * One parameter of the statement.
   *
   * @param place the index of the parameter's value in a row
   * @param family the kind of type that the parameter's column has. It is null if the job supplies
   *     its own SQL, because the column is then unknown.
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
   * @return an upper bound on the size of the statement with these values, in bytes
   */
  long bind(Row row) throws SQLException {
    long bytes = sql.length();
    for (int i = 0; i < parameters.size(); i++) {
      Parameter parameter = parameters.get(i);
      Object value = row.values().get(parameter.place());
      bytes += SMALL_VALUE_BYTES;
      if (value instanceof String text) {
        bytes += (long) MAX_BYTES_OF_CHAR * text.length();
      } else if (value instanceof byte[] array) {
        bytes += 2L * array.length;
      }
      try {
        set(i + 1, parameter, value);
        // Drivers throw unchecked exceptions for times that are outside their range.
      } catch (RuntimeException e) {
        throw unwritable(parameter, "a value that the driver cannot send");
      }
    }
    if (bytes > session.statementBytes() && escapedBytes(row) > session.statementBytes()) {
      // If the row were sent, the server would close the connection, which would look like an
      // outage.
      throw new UnwritableRowException(
          "the row is larger than the %d bytes that the server accepts%s"
              .formatted(
                  session.statementBytes(),
                  dialect == Dialect.MARIADB ? " (max_allowed_packet)" : ""));
    }
    return bytes;
  }

  private void set(int index, Parameter parameter, @Nullable Object value) throws SQLException {
    if (value instanceof Instant) {
      throw unwritable(parameter, "a time outside the supported range");
    } else if (dialect == Dialect.POSTGRESQL) {
      setInPostgres(index, parameter, value);
    } else if (value instanceof UUID && !dialect.hasUuid()) {
      statement.setString(index, value.toString());
    } else if (dialect == Dialect.MARIADB && value instanceof OffsetDateTime time) {
      // The driver would convert an OffsetDateTime to the machine's zone. The value and the session
      // are both in UTC, so the local time can be sent instead.
      statement.setObject(index, time.toLocalDateTime());
    } else if (dialect == Dialect.MARIADB
        && value instanceof Long
        && parameter.family() == Family.TEXT) {
      // A number for a text column is sent as text. In a numeric comparison, the key 1 would also
      // match the rows '01' and '1.0'.
      statement.setString(index, value.toString());
    } else if (dialect == Dialect.MARIADB && !isFinite(value)) {
      throw unwritable(parameter, "a number that is not finite");
    } else {
      statement.setObject(index, value);
    }
  }

  /**
   * Sets a parameter for PostgreSQL. Text is sent without a type, so that the server converts it to
   * the type of its column, such as an enum, JSON, a UUID or a network address.
   */
  private void setInPostgres(int index, Parameter parameter, @Nullable Object value)
      throws SQLException {
    if (parameter.family() == Family.TEXT && (value instanceof String || value instanceof UUID)) {
      statement.setObject(index, value.toString(), Types.OTHER);
    } else if (value instanceof LocalDateTime time && isSkippedHere(time)) {
      // This local time does not exist in the machine's zone, so the driver would change it. It is
      // sent as text instead.
      statement.setObject(index, time.toString(), Types.OTHER);
    } else {
      statement.setObject(index, value);
    }
  }

  /**
   * Returns whether the machine's time zone skips this local time when daylight saving time begins.
   */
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
