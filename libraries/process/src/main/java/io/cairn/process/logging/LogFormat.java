package io.cairn.process.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.cairn.process.LastLine;
import io.cairn.process.Supervisor;
import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.text.VisibleText;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import net.logstash.logback.encoder.LogstashEncoder;
import org.slf4j.LoggerFactory;

/** The format of the log lines on standard error. */
public enum LogFormat {
  /** Plain text for human readers. */
  PLAIN,
  /** The same text, with the date and the offset of the time zone in each line. */
  DATED,
  /** One JSON object per line, including the {@link LogFields}. */
  JSON;

  private static final String IGNORE = "[ignore]";

  /**
   * Reads the setting {@code log.format}, which defaults to PLAIN.
   *
   * @throws io.cairn.process.config.ConfigException if the value is invalid
   */
  public static LogFormat read(ConfigSection top) {
    Optional<ConfigSection> log = top.sectionIfPresent("log");
    String text = log.map(section -> section.text("format", "plain")).orElse("plain");
    return switch (text) {
      case "plain" -> PLAIN;
      case "dated" -> DATED;
      case "json" -> JSON;
      default ->
          throw log.orElse(top)
              .invalid("format", "should be plain, dated or json, not '" + text + "'");
    };
  }

  /**
   * Reads only the log format from a configuration file, and applies it to the message that the
   * process prints if it has to exit. Errors in the rest of the file are then reported in that
   * format.
   */
  public static void announce(Path configFile) {
    try {
      ConfigSection top = ConfigFile.read(configFile);
      if (read(top) == JSON) {
        LastLine.asJson(top.text("id", ""));
      }
    } catch (ConfigException e) {
      return; // The error is reported when the whole file is read.
    }
  }

  /**
   * Switches this process's log to this format. For PLAIN, which is the initial format, this does
   * nothing.
   *
   * @param node the id of this process, which is included in JSON lines
   */
  public void use(String node) {
    if (this == PLAIN || !(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return;
    }
    if (this == DATED) {
      showDates(context);
      return;
    }
    LastLine.asJson(node);
    for (OutputStreamAppender<ILoggingEvent> appender : appenders(context)) {
      LogstashEncoder encoder = new VisibleJson();
      encoder.setContext(context);
      encoder.setCustomFields("{\"node\":\"" + node + "\"}");
      encoder.getFieldNames().setTimestamp("at");
      encoder.getFieldNames().setLogger("logger");
      encoder.getFieldNames().setThread("thread");
      encoder.getFieldNames().setVersion(IGNORE);
      encoder.getFieldNames().setLevelValue(IGNORE);
      encoder.setTimeZone("UTC");
      encoder.start();
      appender.stop();
      appender.setEncoder(encoder);
      appender.start();
      if (appender instanceof ConsoleAppender<?> console) {
        appender.setOutputStream(
            new Unclosed(console.getTarget().equals("System.err") ? System.err : System.out));
      }
    }
    catchStrayLines(node);
  }

  /** The appenders of a user's own Logback configuration keep their patterns. */
  private static void showDates(LoggerContext context) {
    for (OutputStreamAppender<ILoggingEvent> appender : appenders(context)) {
      if (appender.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> encoder
          && encoder.getLayout() instanceof PlainLines lines) {
        lines.showDates();
      }
    }
  }

  /**
   * Makes JSON of what is printed past the logger. Standard output is included only under a
   * supervisor, which merges it into the log. Elsewhere a script may wait for the line "ready".
   */
  private static void catchStrayLines(String node) {
    LastLine.keepStream(System.err);
    System.setErr(StrayLines.asJson(System.err, node, "stderr"));
    if (Supervisor.ofThisProcess() != Supervisor.NONE) {
      System.setOut(StrayLines.asJson(System.out, node, "stdout"));
    }
  }

  /** A stream that stays open when its appender stops. */
  private static final class Unclosed extends FilterOutputStream {
    Unclosed(OutputStream target) {
      super(target);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }

  /** Escapes characters that could manipulate a terminal, without changing the JSON's meaning. */
  private static final class VisibleJson extends LogstashEncoder {
    @Override
    public byte[] encode(ILoggingEvent event) {
      return VisibleText.json(super.encode(event));
    }
  }

  private static Set<OutputStreamAppender<ILoggingEvent>> appenders(LoggerContext context) {
    Set<OutputStreamAppender<ILoggingEvent>> found = new LinkedHashSet<>();
    for (Logger logger : context.getLoggerList()) {
      for (Iterator<Appender<ILoggingEvent>> all = logger.iteratorForAppenders(); all.hasNext(); ) {
        if (all.next() instanceof OutputStreamAppender<ILoggingEvent> appender
            && !LogFile.owns(appender)) {
          found.add(appender);
        }
      }
    }
    return found;
  }
}
