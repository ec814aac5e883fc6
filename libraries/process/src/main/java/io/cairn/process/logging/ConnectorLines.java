package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Limits the lines that connectors log at INFO for each checkpoint. At fifty checkpoints a second,
 * they would push everything else out of a job's log within a minute. A job's own lines, and all
 * warnings, are never limited here. This class is thread-safe.
 */
final class ConnectorLines {
  /** Flink, Kafka's clients and the table formats all log under this name. */
  private static final String CONNECTORS = "org.apache.";

  /** So many alike lines pass, which is enough for the start of a job with many splits. */
  private static final int FREE = 32;

  /**
   * After those, one passes in this time. After such a pause without any, the count begins anew.
   */
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** At this number of distinct lines, the counting starts over. */
  private static final int MAX_TRACKED = 5_000;

  /** Kafka's clients put ids in front of their format strings, and some lines have no format. */
  private static final Pattern VARYING = Pattern.compile("^\\[[^]]*]|\\d+|(?s)\\n.*");

  private final LongSupplier nanoClock;
  private final Map<Line, Seen> seen = new ConcurrentHashMap<>();

  private record Line(long jobId, String logger, String format) {}

  private record Seen(long count, long lastNanos, long passedNanos) {}

  ConnectorLines(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Counts a line, and returns whether it is logged. */
  boolean passes(long jobId, String logger, Level level, @Nullable String format) {
    if (format == null || !level.equals(Level.INFO) || !logger.startsWith(CONNECTORS)) {
      return true;
    }
    if (seen.size() >= MAX_TRACKED) {
      seen.clear();
    }
    long now = nanoClock.getAsLong();
    Seen after =
        seen.merge(
            new Line(jobId, logger, VARYING.matcher(format).replaceAll("")),
            new Seen(1, now, now),
            (before, first) -> {
              boolean passes = before.count() < FREE || now - before.passedNanos() >= PAUSE_NANOS;
              return now - before.lastNanos() >= PAUSE_NANOS
                  ? first
                  : new Seen(before.count() + 1, now, passes ? now : before.passedNanos());
            });
    if (after.count() == FREE + 1) {
      LoggerFactory.getLogger(ConnectorLines.class)
          .info("{} repeats a line, which is now logged only every five minutes", logger);
    }
    return after.passedNanos() == now;
  }
}
