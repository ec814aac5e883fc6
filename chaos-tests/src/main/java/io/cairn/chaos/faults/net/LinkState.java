package io.cairn.chaos.faults.net;

import java.time.Duration;

/**
 * Describes how a {@link Link} treats the data that passes through it. The data passes in chunks,
 * each of which is the result of one read from a socket.
 *
 * @param open whether data passes. A closed link holds data back and delivers it when the link
 *     opens again, just as TCP retransmits dropped packets.
 * @param delay the delay that is added to each chunk; chunks always keep their order
 * @param loss the probability that a chunk is lost, at least 0 and less than 1. A loss is simulated
 *     by delaying the chunk by {@link Link#RETRANSMISSION}. Each further loss of the same chunk
 *     adds twice the previous delay.
 * @param bytesPerSecond the bandwidth of each connection, or 0 for no limit
 */
public record LinkState(boolean open, Duration delay, double loss, long bytesPerSecond) {
  /** A link that forwards all data without delay. */
  public static final LinkState HEALTHY = new LinkState(true, Duration.ZERO, 0, 0);

  /** A link that holds back all data. */
  public static final LinkState CUT = new LinkState(false, Duration.ZERO, 0, 0);

  /** Checks that the values are in range. */
  public LinkState {
    if (delay.isNegative() || loss < 0 || loss >= 1 || bytesPerSecond < 0) {
      throw new IllegalArgumentException(
          "a link's delay, loss or bandwidth is out of range: " + delay + ", " + loss);
    }
  }

  /** Returns the state of a link that delays all data. */
  public static LinkState late(Duration delay) {
    return new LinkState(true, delay, 0, 0);
  }

  /** Returns the state of a link that loses this percentage of the chunks. */
  public static LinkState lossy(int percent) {
    return new LinkState(true, Duration.ZERO, percent / 100.0, 0);
  }

  /** Returns the state of a link that limits the bandwidth of each connection. */
  public static LinkState narrow(long bytesPerSecond) {
    return new LinkState(true, Duration.ZERO, 0, bytesPerSecond);
  }
}
