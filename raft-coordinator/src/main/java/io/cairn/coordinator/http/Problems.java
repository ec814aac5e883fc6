package io.cairn.coordinator.http;

import io.cairn.admin.answer.Problem;
import org.eclipse.jetty.http.HttpStatus;

/** Creates the errors of the HTTP API. */
public final class Problems {
  private Problems() {}

  public static Problem of(int status, String code, String detail) {
    return new Problem("about:blank", title(status), status, detail, code);
  }

  private static String title(int status) {
    return switch (status) {
      case 413 -> "Content Too Large"; // Jetty has outdated names for 413 and 500
      case 500 -> "Internal Server Error";
      default -> HttpStatus.getMessage(status);
    };
  }
}
