package io.cairn.jdbc;

import java.sql.SQLDataException;

/**
 * Refuses a row before it is sent to the database. It is thrown where the database would store
 * wrong data, or would fail with an error that does not point to the row. The message contains none
 * of the row's values.
 */
final class UnwritableRowException extends SQLDataException {
  private static final long serialVersionUID = 1L;

  UnwritableRowException(String reason) {
    super(reason, "22000");
  }
}
