package io.cairn.process.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.SafePhrases;
import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A log line for a bug report, which strangers may read. An instance is immutable, and refers to no
 * object of a job.
 *
 * <p>Everything is hidden unless it is known to be safe. As for a viewer, the wording of Cairn's
 * messages is safe, and so are the classes and frames of exceptions. Outside a job's threads, the
 * names and numbers in a message are safe too. A name is an argument of one word before the
 * message's first colon. What follows a colon is a cause, which may quote anything.
 */
final class ReportLine {
  private static final Pattern OWN =
      Pattern.compile("io\\.cairn\\.(agent|coordinator|process|protocol|storage)\\.");

  /** The Raft library never decodes an entry, so its wording is safe. */
  private static final String RAFT = "com.alipay.";

  /** These libraries may quote a credential. Any logger that is not listed may be a job's. */
  private static final Pattern LIBRARY =
      Pattern.compile("(org\\.apache\\.hadoop|org\\.eclipse\\.jetty|io\\.netty)\\.");

  private static final Pattern NAME = Pattern.compile("[\\w.:/<>#,-]{1,200}");

  /** Matches a stack frame or the class of an exception inside a message. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<![\\w.$])(?:[\\w.$]++\\(\\w+\\.java:\\d+\\)|[A-Za-z.]+(?:Exception|Error)(?=: ))");

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern(PlainLines.DATE_AND_TIME).withZone(ZoneOffset.UTC);

  /** With the next two limits, the longest line takes about a tenth of {@link RecentLines}. */
  private static final int MAX_MESSAGE_CHARS = 2_000;

  private static final int MAX_CAUSES = 4;
  private static final int MAX_FRAMES = 25;

  private final long atMillis;
  private final List<Part> parts;

  /**
   * A safe prefix, followed by a message. The message is redacted only when a report asks for it,
   * so the thread that logs does not pay for that.
   *
   * @param author the class that has worded the message
   */
  private record Part(String prefix, String message, String author, List<String> safe) {
    Part {
      message = message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS));
    }

    String redacted() {
      SafePhrases phrases = SafePhrases.SYSTEM.plus(SafePhrases.of(safe));
      String text = UrlPasswords.hide(message);
      if (OWN.matcher(author).lookingAt()) {
        phrases =
            phrases
                .plus(SafePhrases.ofClass(author))
                .plus(
                    SafePhrases.of(CODE.matcher(text).results().map(MatchResult::group).toList()));
      }
      return prefix + VisibleText.of(PrivateText.plain(PrivateText.hidden(phrases.mark(text))));
    }
  }

  private ReportLine(long atMillis, List<Part> parts) {
    this.atMillis = atMillis;
    this.parts = parts;
  }

  /** Returns the line of an event that this thread logs, unless it may be a job's own line. */
  static Optional<ReportLine> of(ILoggingEvent event) {
    String logger = event.getLoggerName();
    boolean inJob = JobCodeLoader.ofThisThread() != null;
    boolean trusted = OWN.matcher(logger).lookingAt() || (!inJob && logger.startsWith(RAFT));
    if (!trusted && (inJob || !LIBRARY.matcher(logger).lookingAt())) {
      return Optional.empty();
    }
    // A job chooses the names of its threads.
    String thread =
        inJob
            ? event.getMDCPropertyMap().getOrDefault(LogFields.TASK, "job")
            : event.getThreadName();
    String origin = logger.substring(logger.lastIndexOf('.') + 1) + " [" + thread + "] ";
    List<Part> parts = new ArrayList<>();
    parts.add(
        new Part(
            event.getLevel() + " " + VisibleText.of(origin),
            String.valueOf(event.getFormattedMessage()),
            logger,
            trusted && !inJob ? safeIn(event) : List.of()));
    IThrowableProxy thrown = event.getThrowableProxy();
    for (int depth = 0; thrown != null && depth < MAX_CAUSES; depth++) {
      addTrace(depth == 0 ? "" : "Caused by: ", thrown, parts);
      thrown = thrown.getCause();
    }
    return Optional.of(new ReportLine(event.getTimeStamp(), parts));
  }

  private static List<String> safeIn(ILoggingEvent event) {
    List<String> wording = List.of(String.valueOf(event.getMessage()).split("\\{}", -1));
    List<String> safe =
        new ArrayList<>(event.getLoggerName().startsWith(RAFT) ? wording : List.of());
    Object[] arguments = Objects.requireNonNullElse(event.getArgumentArray(), new Object[0]);
    boolean inCause = false;
    for (int i = 0; i < Math.min(arguments.length, wording.size()); i++) {
      inCause |= wording.get(i).contains(": ");
      String text = String.valueOf(arguments[i]);
      if (arguments[i] instanceof Number || (!inCause && NAME.matcher(text).matches())) {
        safe.add(text);
      }
    }
    return safe;
  }

  private static void addTrace(String prefix, IThrowableProxy thrown, List<Part> parts) {
    StackTraceElementProxy[] frames = thrown.getStackTraceElementProxyArray();
    parts.add(
        new Part(
            prefix + VisibleText.of(thrown.getClassName()) + ": ",
            Objects.requireNonNullElse(thrown.getMessage(), ""),
            frames.length == 0 ? "" : frames[0].getStackTraceElement().getClassName(),
            List.of()));
    for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
      parts.add(new Part("\t" + VisibleText.of(frames[i].toString()), "", "", List.of()));
    }
  }

  /** Returns the length of the line before it is redacted. */
  int chars() {
    int chars = PlainLines.DATE_AND_TIME.length();
    for (Part part : parts) {
      chars += part.prefix.length() + part.message.length() + 1;
    }
    return chars;
  }

  /** Returns the line and its stack trace, with a final line break. */
  String redacted() {
    return parts.stream()
        .map(Part::redacted)
        .collect(Collectors.joining("\n", TIME.format(Instant.ofEpochMilli(atMillis)) + " ", "\n"));
  }
}
