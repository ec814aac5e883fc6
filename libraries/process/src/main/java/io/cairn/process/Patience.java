package io.cairn.process;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * An adaptive timeout that decides how long a process waits for a peer before it considers the peer
 * dead. Election timeouts and agent leases are based on it.
 *
 * <p>Two things lengthen the timeout. The first is repeated message delay. The last minute is
 * divided into time slices, and the longest delay of each slice is recorded. The timeout is at
 * least three times the third-longest of these delays. A busy machine shows such delays before any
 * timeout fires. A single pause, such as a garbage collection or a VM migration, has no effect.
 *
 * <p>The second is a false alarm: the timeout doubles whenever a live leader is wrongly declared
 * dead. Each minute without a false alarm halves the timeout again. The timeout always stays
 * between a lower and an upper bound, so equal bounds make it fixed.
 *
 * <p>This class is thread-safe and does not read a clock itself. All times are nanoseconds of one
 * monotonic clock.
 */
public final class Patience {
  /** The usual upper bound. However slow the cluster is, a dead machine must be replaced. */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  private static final int DELAY_FACTOR = 3;
  private static final int MOMENTS = 3;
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
   * Reports that this process started slower than it would on an idle machine, by the factor {@code
   * times}. No message delays have been measured at that point, so the timeout is lengthened on the
   * assumption that messages are slower by the same factor.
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
    doublings = Math.min(doublingsAt(now) + 1, Long.SIZE / 4);
    doubledAtNanos = now;
  }

  /** Returns the current timeout. */
  public synchronized long nanos(long now) {
    long raised = shortestNanos;
    for (int i = doublingsAt(now); i > 0 && raised < longestNanos; i--) {
      raised *= 2;
    }
    long measured = DELAY_FACTOR * Math.min(longestNanos, latest(now, MOMENTS));
    return Math.min(longestNanos, Math.max(raised, measured));
  }

  /** Returns the longest delay of the last minute. */
  public synchronized long latestNanos(long now) {
    return latest(now, 1);
  }

  /** Returns the longest delay reached in at least {@code moments} slices of the last minute. */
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
