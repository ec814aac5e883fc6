package io.cairn.process.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.cairn.process.LastLine;
import io.cairn.process.threads.WriteQueue;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Puts a {@link WriteQueue} before the log of a coordinator or an agent, so that no thread waits
 * for the log's reader. That includes the appenders of a user's own Logback configuration.
 *
 * <p>{@code System.out} and {@code System.err} themselves are not queued. A job that prints its
 * results must wait for a slow reader instead of losing them.
 */
public final class QueuedLog {
  /** This is room for about 25,000 lines. */
  private static final long MAX_BYTES = 4L << 20;

  /** The estimated memory of a queued line besides its text. */
  private static final int LINE_BYTES = 64;

  /** The same for an event that has not been formatted, which holds its caller's stack. */
  private static final int EVENT_BYTES = 2_048;

  private static volatile @Nullable WriteQueue ofProcess;

  private QueuedLog() {}

  /** Queues this process's log from now on. Call it after {@link LogFormat#use}. */
  public static synchronized void start() {
    if (ofProcess == null && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      ofProcess = start(context);
      LastLine.limitWaiting();
    }
  }

  private static WriteQueue start(LoggerContext context) {
    Logger own = context.getLogger(QueuedLog.class);
    WriteQueue queue =
        WriteQueue.start(
            "log",
            MAX_BYTES,
            lost -> own.warn("{} lines were dropped, because the log did not take them", lost));
    for (Logger logger : context.getLoggerList()) {
      List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
      logger.iteratorForAppenders().forEachRemaining(appenders::add);
      for (Appender<ILoggingEvent> appender : appenders) {
        if (!(appender instanceof ConsoleAppender<?> console)) {
          Events events = new Events(queue, appender);
          events.setContext(context);
          events.start();
          logger.detachAppender(appender);
          logger.addAppender(events);
        } else if (console.isStarted() && !(console.getOutputStream() instanceof Lines)) {
          console.setOutputStream(new Lines(queue, console.getOutputStream()));
        }
      }
    }
    return queue;
  }

  static boolean isStarted() {
    return ofProcess != null;
  }

  /** Returns how many lines this process has dropped. */
  public static long dropped() {
    WriteQueue queue = ofProcess;
    return queue == null ? 0 : queue.dropped();
  }

  /** Queues formatted lines, which refer to no object of a job. Each write is one whole event. */
  private static final class Lines extends OutputStream {
    private final WriteQueue queue;
    private final PrintStream target;

    Lines(WriteQueue queue, OutputStream target) {
      this.queue = queue;
      this.target = new PrintStream(target, true, Charset.defaultCharset());
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      byte[] line = Arrays.copyOfRange(bytes, offset, offset + length);
      queue.add((long) LINE_BYTES + length, () -> target.writeBytes(line));
    }
  }

  /** Queues events for an appender that does more than write, such as rotating its files. */
  private static final class Events extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final WriteQueue queue;
    private final Appender<ILoggingEvent> target;

    Events(WriteQueue queue, Appender<ILoggingEvent> target) {
      this.queue = queue;
      this.target = target;
    }

    @Override
    protected void append(ILoggingEvent event) {
      event.prepareForDeferredProcessing();
      var unused = event.getCallerData(); // Only the calling thread can find it out.
      long length = String.valueOf(event.getFormattedMessage()).length();
      queue.add(EVENT_BYTES + length, () -> target.doAppend(event));
    }
  }
}
