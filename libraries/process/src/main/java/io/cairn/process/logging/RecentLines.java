package io.cairn.process.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.cairn.process.config.ConfigFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Keeps the recent log lines of this process in memory, for a bug report. The lines of jobs are
 * left out, and the others are {@link ReportLine redacted}. This class is thread-safe.
 */
public final class RecentLines {
  /** Begins each line of the head, which describes the process. No log line begins like this. */
  public static final String HEAD = "# ";

  /** This is room for about 1,500 lines without stack traces. */
  static final int MAX_CHARS = 200_000;

  private static final RecentLines OF_PROCESS = new RecentLines();

  private final Deque<ReportLine> lines = new ArrayDeque<>();
  private int chars;
  private volatile List<String> head = List.of();

  RecentLines() {}

  /**
   * Keeps this process's lines from now on. Call it once, after {@link QueuedLog#start}, so that
   * the lines are kept even while nobody reads the log.
   *
   * @throws io.cairn.process.config.ConfigException if the file cannot be read
   */
  public static void start(Path configFile) {
    List<String> head = new ArrayList<>(ConfigFile.withoutSecrets(configFile));
    head.add("(java): " + System.getProperty("java.vendor") + " " + Runtime.version());
    for (String property : List.of("os.name", "os.version", "os.arch")) {
      head.add("(" + property + "): " + System.getProperty(property));
    }
    head.add("(processors): " + Runtime.getRuntime().availableProcessors());
    head.add("(maxHeapBytes): " + Runtime.getRuntime().maxMemory());
    OF_PROCESS.head = List.copyOf(head);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      OF_PROCESS.listenTo(context);
    }
  }

  /**
   * Returns the head, followed by the log lines, oldest first. The head has the configuration
   * without its secrets. This method reads class files, so an essential thread must not call it.
   */
  public static String text() {
    return OF_PROCESS.redacted();
  }

  void listenTo(LoggerContext context) {
    var keeper =
        new UnsynchronizedAppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            ReportLine.of(event).ifPresent(RecentLines.this::add);
          }
        };
    keeper.setContext(context);
    keeper.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(keeper);
  }

  private synchronized void add(ReportLine line) {
    lines.add(line);
    chars += line.chars();
    while (chars > MAX_CHARS) {
      chars -= lines.remove().chars();
    }
  }

  private synchronized List<ReportLine> kept() {
    return List.copyOf(lines);
  }

  String redacted() {
    StringBuilder text = new StringBuilder();
    head.forEach(line -> text.append(HEAD).append(line).append('\n'));
    kept().forEach(line -> text.append(line.redacted()));
    return text.toString();
  }
}
