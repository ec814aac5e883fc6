package io.cairn.jdbc;

import java.sql.SQLDataException;

/**
 * Stands for a database's refusal where the database would store something wrong, or fail without
 * blaming the row. The message holds none of the row's values.
 */
final class UnwritableRowException extends SQLDataException {
  private static final long serialVersionUID = 1L;

  UnwritableRowException(String reason) {
    super(reason, "22000");
  }
}
