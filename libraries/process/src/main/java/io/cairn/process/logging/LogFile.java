package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.cairn.process.threads.WriteQueue;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Writes lines unchanged to a dedicated log file, such as the audit log. When the file is full, it
 * is rotated. A fixed number of older files are kept, named {@code NAME.1}, {@code NAME.2} and so
 * on from newest to oldest. This class is thread-safe.
 */
public final class LogFile implements AutoCloseable {
  /** The size at which the file is rotated. A file of this size holds about 100,000 lines. */
  public static final long MAX_BYTES = 32L << 20;

  /** The number of older files to keep. Together with the current file, they use 320 MiB. */
  public static final int KEPT = 9;

  private final Logger logger;
  private final RollingFileAppender<ILoggingEvent> appender;

  private LogFile(Logger logger, RollingFileAppender<ILoggingEvent> appender) {
    this.logger = logger;
    this.appender = appender;
  }

  /**
   * Opens a file for appending.
   *
   * @param name a logger name that nothing else in this process uses
   */
  public static LogFile open(String name, Path file) {
    return open(name, file, MAX_BYTES);
  }

  static LogFile open(String name, Path file, long maxBytes) {
    Logger logger = (Logger) LoggerFactory.getLogger(name);
    LoggerContext context = logger.getLoggerContext();
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern("%msg%n");
    encoder.start();
    RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
    appender.setName(LogFile.class.getName() + ":" + name);
    appender.setContext(context);
    appender.setFile(file.toString());
    appender.setEncoder(encoder);
    FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
    rolling.setContext(context);
    rolling.setParent(appender);
    rolling.setFileNamePattern(file + ".%i");
    rolling.setMinIndex(1);
    rolling.setMaxIndex(KEPT);
    rolling.start();
    SizeBasedTriggeringPolicy<ILoggingEvent> trigger = new SizeBasedTriggeringPolicy<>();
    trigger.setContext(context);
    trigger.setMaxFileSize(new FileSize(maxBytes));
    trigger.start();
    appender.setRollingPolicy(rolling);
    appender.setTriggeringPolicy(trigger);
    appender.start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(appender);
    return new LogFile(logger, appender);
  }

  /** Returns whether an appender belongs to an instance of this class. */
  static boolean owns(Appender<?> appender) {
    return String.valueOf(appender.getName()).startsWith(LogFile.class.getName());
  }

  /** Writes a line, and waits for the disk. An essential thread must not call this method. */
  public void write(String line) {
    logger.info("{}", line);
  }

  /** Closes the file, but waits at most two seconds for a write that hangs. */
  @Override
  public void close() {
    logger.detachAppender(appender);
    try (WriteQueue closing = WriteQueue.start("close-log", 0, lost -> {})) {
      closing.add(0, appender::stop);
    }
  }
}
