package io.cairn.coordinator.http;

import org.eclipse.jetty.http.HttpStatus;

/**
 * An HTTP error in the format of RFC 9457.
 *
 * @param type always {@code about:blank}, which means that the title is that of the HTTP status
 * @param title the HTTP status in words
 * @param status the HTTP status
 * @param detail what failed, with which value, and what to do; one line
 * @param code a stable identifier for programs, whose meaning never changes
 */
public record Problem(String type, String title, int status, String detail, String code) {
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
