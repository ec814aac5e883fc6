package io.cairn.jdbc;

import java.sql.SQLException;
import java.util.Optional;

/**
 * Tells where an error of PostgreSQL comes from. Some SQLSTATEs have several causes, and both the
 * server and the driver translate their messages. The name of the server's routine is the same in
 * every language. The driver comes with the job, so this class uses reflection.
 */
final class PostgresOrigin {
  private static final String SERVER_MESSAGE = "getServerErrorMessage";

  private PostgresOrigin() {}

  /** Returns the server's routine that has raised the error, or else an empty string. */
  static String routine(SQLException error) {
    try {
      Object message = call(error, SERVER_MESSAGE).orElse(null);
      return message == null ? "" : call(message, "getRoutine").map(Object::toString).orElse("");
    } catch (ReflectiveOperationException ofAnotherDriver) {
      return "";
    }
  }

  /** Returns whether PostgreSQL's driver has raised the error without asking the server. */
  static boolean isDriver(SQLException error) {
    try {
      return call(error, SERVER_MESSAGE).isEmpty();
    } catch (ReflectiveOperationException ofAnotherDriver) {
      return false;
    }
  }

  private static Optional<Object> call(Object on, String getter)
      throws ReflectiveOperationException {
    return Optional.ofNullable(on.getClass().getMethod(getter).invoke(on));
  }
}
