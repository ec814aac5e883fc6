package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.cairn.process.ShortLine;
import io.cairn.process.UrlPasswords;
import io.cairn.process.VisibleText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/**
 * Keeps the most recent log lines about jobs in memory. The lines are later sent to the
 * coordinator, where the command {@code cairn job logs} reads them. This class is thread-safe.
 */
public final class JobLines implements AutoCloseable {

  /** The maximum number of lines to keep. At 2,000 characters per line, they need at most 2 MB. */
  private static final int MAX_LINES = 500;

  private static final int MAX_CHARACTERS = 2_000;

  private static final int MAX_LOGGER_CHARACTERS = 200;

  /**
   * The maximum number of lines that one call of {@link #after} returns. A caller that polls often
   * enough misses no line.
   */
  private static final int MAX_AT_ONCE = 100;

  private final Deque<Line> lines = new ArrayDeque<>();
  private long newest;

  /**
   * One log line.
   *
   * @param number the line's sequence number. These numbers start at 1 and have no gaps.
   * @param task the task's name, such as {@code count/3}, or empty if the line is not about a
   *     particular task
   * @param text the message, followed by the stack trace if there is one
   * @param publicRanges the parts of the text that a viewer may see, as pairs of a start and an end
   */
  public record Line(
      long number,
      long jobId,
      long atMillis,
      String task,
      Level level,
      String logger,
      String text,
      List<Integer> publicRanges) {}

  private final Keeper keeper = new Keeper();
  private final JobLoggers loggers = new JobLoggers();
  private final JavaLogging others = JavaLogging.begin();

  private JobLines() {}

  /** Starts collecting the lines that are logged from now on. */
  public static JobLines begin() {
    JobLines lines = new JobLines();
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      lines.keeper.setContext(context);
      lines.keeper.start();
      context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines.keeper);
      lines.loggers.start();
      // Insert this filter first, because it must run before any filter that drops lines.
      context.getTurboFilterList().add(0, lines.loggers);
    }
    return lines;
  }

  /** Stops collecting lines. */
  @Override
  public void close() {
    others.close();
    keeper.stop();
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.getTurboFilterList().remove(loggers);
      context.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(keeper);
    }
  }

  /** Returns the next batch of lines after the given sequence number, oldest first. */
  public synchronized List<Line> after(long number) {
    List<Line> some = new ArrayList<>();
    for (Line line : lines) {
      if (line.number > number && some.size() < MAX_AT_ONCE) {
        some.add(line);
      }
    }
    return some;
  }

  private synchronized void add(ILoggingEvent event, long jobId, String task) {
    if (jobId <= 0) {
      return; // Code that is only being described or checked belongs to no job yet.
    }
    String text = VisibleText.of(event.getFormattedMessage());
    if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
      text = text + "\n" + VisibleText.trace(thrown.getThrowable()).stripTrailing();
    }
    text = UrlPasswords.hide(text);
    text = text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
    newest++;
    lines.add(
        new Line(
            newest,
            jobId,
            event.getTimeStamp(),
            task,
            event.getLevel(),
            ShortLine.cut(VisibleText.of(event.getLoggerName()), MAX_LOGGER_CHARACTERS),
            text,
            PrivateLine.publicRanges(event, text, jobId, task)));
    if (lines.size() > MAX_LINES) {
      lines.remove();
    }
  }

  /** Receives every log event and keeps those that belong to a job. */
  private final class Keeper extends AppenderBase<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent event) {
      String job = field(event, LogFields.JOB);
      JobCodeLoader code = job.isEmpty() ? JobCodeLoader.ofThisThread() : null;
      if (code != null) { // This is a thread that the job's own code has started.
        add(event, code.jobId(), "");
      } else if (!job.isEmpty()) {
        add(event, Long.parseLong(job), field(event, LogFields.TASK));
      }
    }

    private static String field(ILoggingEvent event, String name) {
      if (event.getKeyValuePairs() != null) {
        for (KeyValuePair pair : event.getKeyValuePairs()) {
          if (pair.key.equals(name)) {
            return String.valueOf(pair.value);
          }
        }
      }
      return event.getMDCPropertyMap().getOrDefault(name, "");
    }
  }
}
