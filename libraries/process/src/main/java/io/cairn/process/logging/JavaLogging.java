package io.cairn.process.logging;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/**
 * Redirects {@code java.util.logging}, which JDBC drivers use, to SLF4J. This class is thread-safe.
 */
final class JavaLogging extends Handler {
  private final SimpleFormatter formatter = new SimpleFormatter();
  private final java.util.logging.Logger root = LogManager.getLogManager().getLogger("");
  private final Handler[] before = root.getHandlers();

  private JavaLogging() {}

  /** Starts the redirection, which lasts until the returned handler is closed. */
  static JavaLogging begin() {
    JavaLogging begun = new JavaLogging();
    for (Handler handler : begun.before) {
      begun.root.removeHandler(handler);
    }
    begun.root.addHandler(begun);
    return begun;
  }

  @Override
  public void publish(LogRecord entry) {
    String name = entry.getLoggerName();
    LoggerFactory.getLogger(name == null || name.isEmpty() ? "java.util.logging" : name)
        .atLevel(levelOf(entry.getLevel().intValue()))
        .setCause(entry.getThrown())
        .log(formatter.formatMessage(entry));
  }

  private static org.slf4j.event.Level levelOf(int level) {
    if (level >= Level.SEVERE.intValue()) {
      return org.slf4j.event.Level.ERROR;
    }
    if (level >= Level.WARNING.intValue()) {
      return org.slf4j.event.Level.WARN;
    }
    return level >= Level.INFO.intValue()
        ? org.slf4j.event.Level.INFO
        : org.slf4j.event.Level.DEBUG;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    root.removeHandler(this);
    for (Handler handler : before) {
      root.addHandler(handler);
    }
  }
}
