package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.cairn.process.text.ShortLine;
import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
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
   * @param number the line's sequence number. These numbers start at 1, and a gap means that lines
   *     were dropped.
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
    Log4jBridge.setLevelOfSimpleLogger();
    // Without the queue, a job's thread prints its own log lines, and they would be kept twice.
    if (QueuedLog.isStarted()) {
      System.setOut(lines.copying(System.out, PrintedShare.STDOUT));
      System.setErr(lines.copying(System.err, PrintedShare.STDERR));
    }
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
    text = shortened(text);
    keep(
        new Line(
            ++newest,
            jobId,
            event.getTimeStamp(),
            task,
            event.getLevel(),
            ShortLine.cut(VisibleText.of(event.getLoggerName()), MAX_LOGGER_CHARACTERS),
            text,
            PrivateLine.publicRanges(event, text, jobId, task)));
  }

  /** Returns a stream that writes to the target, and keeps what jobs print to it. */
  PrintStream copying(PrintStream target, String logger) {
    return PrintedLines.copying(
        target, (jobId, text) -> addPrinted(jobId, logger, text), System::nanoTime);
  }

  /** A printed line may be a record, so a viewer sees no part of it. */
  private synchronized void addPrinted(long jobId, String logger, String text) {
    if (jobId > 0) {
      String task = Objects.requireNonNullElse(MDC.get(LogFields.TASK), "");
      String shown = shortened(VisibleText.of(text));
      long now = System.currentTimeMillis();
      keep(new Line(++newest, jobId, now, task, Level.INFO, logger, shown, List.of()));
    }
  }

  private static String shortened(String whole) {
    String text = UrlPasswords.hide(whole);
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
  }

  private void keep(Line line) {
    lines.add(line);
    if (lines.size() > MAX_LINES) {
      var unused = PrintedShare.evict(lines, Line::logger);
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
