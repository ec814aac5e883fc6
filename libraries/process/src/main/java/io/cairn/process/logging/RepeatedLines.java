package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * A log filter that limits how often a library can repeat a warning or an error. For example, the
 * Raft library jraft reports an unreachable coordinator a dozen times a second. The filter lets
 * each distinct line pass only once every ten seconds. When the line next passes, the filter also
 * logs how many repetitions it has dropped. Cairn's own lines are never dropped.
 *
 * <p>Two lines count as the same if they have the same logger, format string and first argument,
 * unless that argument is a number. This class is thread-safe.
 */
public final class RepeatedLines extends TurboFilter {
  private static final String OWN = "io.cairn";
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The maximum number of distinct lines to track. At this limit, the tracking starts over. */
  private static final int MAX_TRACKED = 1_000;

  private final LongSupplier nanoClock;
  private final Map<Line, Seen> seen = new ConcurrentHashMap<>();

  /** When a line was last let through, and how many repetitions were dropped since then. */
  private record Seen(long passedNanos, int dropped) {}

  private record Line(String logger, String format, String first) {}

  /** Creates a filter that uses the system clock. */
  public RepeatedLines() {
    this(System::nanoTime);
  }

  RepeatedLines(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] params,
      @Nullable Throwable thrown) {
    if (format == null
        || logger.getName().startsWith(OWN)
        || !level.isGreaterOrEqual(Level.WARN)
        || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL;
    }
    if (seen.size() >= MAX_TRACKED) {
      seen.clear();
    }
    // A number in that place is usually the id of a request, which differs in each line.
    boolean names = params != null && params.length > 0 && !(params[0] instanceof Number);
    String first = params != null && names ? String.valueOf(params[0]) : "";
    long now = nanoClock.getAsLong();
    int[] dropped = {-1};
    seen.compute(
        new Line(logger.getName(), format, first),
        (line, before) -> {
          if (before != null && now - before.passedNanos() < PAUSE_NANOS) {
            return new Seen(before.passedNanos(), before.dropped() + 1);
          }
          dropped[0] = before == null ? 0 : before.dropped();
          return new Seen(now, 0);
        });
    if (dropped[0] < 0) {
      return FilterReply.DENY;
    }
    if (dropped[0] > 0) {
      LoggerFactory.getLogger(RepeatedLines.class)
          .info("{} lines like the next one were left out", dropped[0]);
    }
    return FilterReply.NEUTRAL;
  }
}
