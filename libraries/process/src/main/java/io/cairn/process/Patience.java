package io.cairn.process;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * An adaptive timeout that decides how long a process waits for a peer before it considers the peer
 * dead. It is the basis of Raft's election timeout, and of the lease after which a silent worker
 * process counts as lost.
 *
 * <p>The timeout grows when messages are delayed repeatedly. The last minute is divided into time
 * slices, and the longest delay in each slice is recorded. The timeout is at least three times the
 * third-longest of these recorded delays. On a busy machine, such delays occur and lengthen the
 * timeout before it ever expires. A single pause, such as a garbage collection or a VM migration,
 * has no effect.
 *
 * <p>The timeout also doubles after each false alarm, in which a live peer was wrongly declared
 * dead. Each minute without a false alarm undoes one doubling.
 *
 * <p>The timeout always stays between a lower and an upper bound. If the two bounds are equal, the
 * timeout is fixed.
 *
 * <p>This class is thread-safe. It does not read a clock, so callers pass the current time. All
 * times are nanoseconds of one monotonic clock.
 */
public final class Patience {
  /**
   * The usual upper bound of the timeout. A bound is needed because a dead machine must be
   * replaced, however slow the cluster is.
   */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  private static final int DELAY_FACTOR = 3;
  private static final int MOMENTS = 3;
  private static final int MOST_DOUBLINGS = 16;
  private static final int SLICES = 24;
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);
  private static final long CALM_NANOS = SLICES * SLICE_NANOS;

  private final long shortestNanos;
  private final long longestNanos;

  /**
   * The longest delay in each time slice of the last minute. The array {@link #slices} holds the
   * number of the time slice that each entry belongs to.
   */
  private final long[] latest = new long[SLICES];

  private final long[] slices = new long[SLICES];

  private int doublings;
  private long doubledAtNanos;

  /** Creates a timeout with the given lower and upper bound. */
  public Patience(Duration shortest, Duration longest) {
    this.shortestNanos = shortest.toNanos();
    this.longestNanos = Math.max(shortestNanos, longest.toNanos());
    Arrays.fill(slices, Long.MIN_VALUE);
  }

  /**
   * Reports that this process took {@code times} times as long to start as it would on an idle
   * machine. No message delays have been measured that early. This method therefore assumes that
   * messages are slower by the same factor, and lengthens the timeout accordingly.
   */
  public synchronized void startedSlower(double times, long now) {
    for (double left = times; left >= 2; left /= 2) {
      wasTooShort(now);
    }
  }

  /** Records that a message from a live peer arrived after the given delay. */
  public synchronized void waited(long nanos, long now) {
    long slice = Math.floorDiv(now, SLICE_NANOS);
    int at = Math.floorMod(slice, SLICES);
    latest[at] = slices[at] == slice ? Math.max(latest[at], nanos) : nanos;
    slices[at] = slice;
  }

  /** Doubles the timeout, because a live peer was declared dead or an election had no winner. */
  public synchronized void wasTooShort(long now) {
    doublings = Math.min(doublingsAt(now) + 1, MOST_DOUBLINGS);
    doubledAtNanos = now;
  }

  /**
   * Doubles the timeout until it allows for the given delay. Unlike {@link #waited}, this has an
   * effect at once, so call it only for a delay that is known not to be a single pause.
   */
  public synchronized void allowFor(long delayNanos, long now) {
    long needed = Math.min(longestNanos, DELAY_FACTOR * Math.min(longestNanos, delayNanos));
    while (doubled(now) < needed && doublingsAt(now) < MOST_DOUBLINGS) {
      wasTooShort(now);
    }
  }

  /** Returns a multiple of the current timeout, but no more than the upper bound. */
  public synchronized long multipleNanos(int factor, long now) {
    return Math.min(longestNanos, factor * nanos(now));
  }

  /** Returns the current timeout. */
  public synchronized long nanos(long now) {
    long measured = DELAY_FACTOR * Math.min(longestNanos, latest(now, MOMENTS));
    return Math.min(longestNanos, Math.max(doubled(now), measured));
  }

  private long doubled(long now) {
    long raised = shortestNanos;
    for (int i = doublingsAt(now); i > 0 && raised < longestNanos; i--) {
      raised *= 2;
    }
    return raised;
  }

  /** Returns the longest delay of the last minute. */
  public synchronized long latestNanos(long now) {
    return latest(now, 1);
  }

  /**
   * Returns the n-th longest of the delays recorded for the slices of the last minute, where n is
   * {@code moments}.
   */
  private long latest(long now, int moments) {
    long slice = Math.floorDiv(now, SLICE_NANOS);
    long[] recent = new long[SLICES];
    for (int i = 0; i < SLICES; i++) {
      recent[i] = slices[i] > slice - SLICES && slices[i] <= slice ? latest[i] : 0;
    }
    Arrays.sort(recent);
    return recent[SLICES - moments];
  }

  private int doublingsAt(long now) {
    long calm = (now - doubledAtNanos) / CALM_NANOS;
    return (int) Math.max(0, doublings - calm);
  }
}
