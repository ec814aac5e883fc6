package io.cairn.process.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import io.cairn.process.text.SafePhrases;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a viewer may see of a log line: the wording of Cairn's own messages, and the classes
 * and frames of a stack trace. This class has no side effects.
 */
final class PrivateLine {
  /** Matches a line of frames. A message cannot forge one, because its line breaks are escaped. */
  private static final Pattern FRAME = Pattern.compile("\t+(?:at |\\.\\.\\. ).*");

  private PrivateLine() {}

  /** Returns the public ranges of the event's text, which is its message and its stack trace. */
  static List<Integer> publicRanges(ILoggingEvent event, String text, long jobId, String task) {
    SafePhrases ofTrace = ofTrace(event.getThrowableProxy());
    SafePhrases phrases =
        SafePhrases.isCairns(event.getLoggerName())
            ? SafePhrases.ofClass(event.getLoggerName())
                .plus(SafePhrases.of(List.of("job-" + jobId, task)))
                .plus(SafePhrases.SYSTEM)
                .plus(ofTrace)
            : SafePhrases.NONE;
    List<Integer> ranges = new ArrayList<>();
    int start = 0;
    for (String line : text.split("\n", -1)) {
      boolean frame = start > 0 && FRAME.matcher(line).matches();
      for (int index : frame ? List.of(0, line.length()) : phrases.publicRanges(line)) {
        add(ranges, start + index);
      }
      start += line.length() + 1;
      add(ranges, start - 1); // The line break is public too.
      add(ranges, start);
      phrases = ofTrace;
    }
    return List.copyOf(ranges);
  }

  /** Adds a start or an end. A range that begins where the last one ends continues that one. */
  private static void add(List<Integer> ranges, int index) {
    if (!ranges.isEmpty() && ranges.get(ranges.size() - 1) == index) {
      ranges.remove(ranges.size() - 1);
    } else {
      ranges.add(index);
    }
  }

  private static SafePhrases ofTrace(@Nullable IThrowableProxy thrown) {
    if (thrown == null) {
      return SafePhrases.NONE;
    }
    SafePhrases phrases =
        SafePhrases.of(List.of("Caused by: ", "Suppressed: ", thrown.getClassName()))
            .plus(ofTrace(thrown.getCause()));
    for (IThrowableProxy suppressed : thrown.getSuppressed()) {
      phrases = phrases.plus(ofTrace(suppressed));
    }
    return thrown instanceof ThrowableProxy proxy
            && proxy.getThrowable() instanceof SafePhrases.Source source
        ? phrases.plus(source.safePhrases())
        : phrases;
  }
}
