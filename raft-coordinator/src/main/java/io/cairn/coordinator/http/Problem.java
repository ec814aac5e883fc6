package io.cairn.coordinator.http;

import org.eclipse.jetty.http.HttpStatus;

/**
 * An error as RFC 9457 wants it.
 *
 * @param type {@code about:blank}: the title is that of the HTTP status
 * @param title the HTTP status in words
 * @param status the HTTP status
 * @param detail what failed, with which value, and what to do; one line
 * @param code for programs; never changes its meaning
 */
public record Problem(String type, String title, int status, String detail, String code) {
  public static Problem of(int status, String code, String detail) {
    return new Problem("about:blank", title(status), status, detail, code);
  }

  private static String title(int status) {
    return switch (status) {
      case 413 -> "Content Too Large"; // Jetty has older names for these two
      case 500 -> "Internal Server Error";
      default -> HttpStatus.getMessage(status);
    };
  }
}
