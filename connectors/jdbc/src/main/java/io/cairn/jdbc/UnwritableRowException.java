package io.cairn.jdbc;

import java.sql.SQLDataException;

/**
 * Rejects a row before it is sent to the database. It is thrown if the database would store wrong
 * data for the row, or would fail with an error that does not point to the row. The exception's
 * message contains none of the row's values.
 */
final class UnwritableRowException extends SQLDataException {
  private static final long serialVersionUID = 1L;

  UnwritableRowException(String reason) {
    super(reason, "22000");
  }
}
