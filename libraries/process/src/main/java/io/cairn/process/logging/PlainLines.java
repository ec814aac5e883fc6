package io.cairn.process.logging;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import io.cairn.process.text.VisibleText;

/**
 * Formats log events as plain text. Each event is exactly one line, optionally followed by a stack
 * trace. Line breaks in the message, thread name or logger name are escaped.
 */
final class PlainLines extends PatternLayout {
  /** The pattern for a time of ISO 8601, such as {@code 2026-03-01T02:10:07.123+01:00}. */
  static final String DATE_AND_TIME = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";

  private static final String AFTER_TIME = " %-5level %logger{0} [%thread] %msg%nopex";

  private final boolean traces;

  /** Creates a layout that prints or omits stack traces. */
  PlainLines(boolean traces) {
    this.traces = traces;
    setPattern("%d{HH:mm:ss.SSS}" + AFTER_TIME);
  }

  /** Adds the date and the zone to each later line. No other thread may be logging meanwhile. */
  void showDates() {
    setPattern("%d{" + DATE_AND_TIME + "}" + AFTER_TIME);
    start();
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    String line = VisibleText.of(super.doLayout(event)) + System.lineSeparator();
    return traces && event.getThrowableProxy() instanceof ThrowableProxy thrown
        ? line + VisibleText.trace(thrown.getThrowable())
        : line;
  }
}
