package io.cairn.protocol.channel;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs warnings about peers that violate the protocol. The rate is limited, so that a flood of bad
 * connections does not flood the log. Suppressed warnings are counted, and the next logged line
 * gives their number. This class is thread-safe.
 */
public final class Complaints {
  /**
   * The maximum number of lines per ten seconds. That is enough to identify a misbehaving peer, and
   * limits these warnings to 172,800 lines a day.
   */
  public static final int LINES_PER_PERIOD = 20;

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier nanoClock;
  private long periodBegan;
  private int written;
  private long withheld;

  /** Creates an instance. The clock must be monotonic, like {@link System#nanoTime()}. */
  public Complaints(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.periodBegan = nanoClock.getAsLong();
  }

  /**
   * Logs that a connection is being closed, unless the rate limit is reached.
   *
   * @param peer the peer's name or address for the log line
   * @param why what was wrong with the peer's data. Line breaks are replaced by spaces.
   */
  public void warn(Logger log, @Nullable Object peer, String why) {
    long before = admit();
    if (before < 0) {
      return;
    }
    log.warn(
        "closing the connection with {}: {}{}", peer, why.replaceAll("\\R", " "), more(before));
  }

  /**
   * Works like {@link #warn}, for a problem that does not close the connection.
   *
   * @param line the complete message. Line breaks are replaced by spaces.
   */
  public void tell(Logger log, String line) {
    long before = admit();
    if (before >= 0) {
      log.warn("{}{}", line.replaceAll("\\R", " "), more(before));
    }
  }

  private static String more(long before) {
    return before == 0 ? "" : " (and " + before + " earlier warnings that were suppressed)";
  }

  /**
   * Decides whether a line may be logged now. Returns -1 if the line must be suppressed. Otherwise
   * returns how many lines were suppressed since the last one that was logged.
   */
  private synchronized long admit() {
    long now = nanoClock.getAsLong();
    if (now - periodBegan >= PERIOD_NANOS) {
      periodBegan = now;
      written = 0;
    }
    if (written == LINES_PER_PERIOD) {
      withheld++;
      return -1;
    }
    written++;
    long before = withheld;
    withheld = 0;
    return before;
  }
}
