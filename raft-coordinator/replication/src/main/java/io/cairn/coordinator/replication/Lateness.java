package io.cairn.coordinator.replication;

import java.time.Duration;

/**
 * Describes how much the messages from other replicas are delayed. It also gives the current
 * election timeout, which grows with these delays.
 *
 * @param patience the current election timeout
 * @param extra how much the current timeout exceeds the configured one. This is zero in a healthy
 *     cluster. Callers that wait for the cluster extend their own timeouts by a multiple of this
 *     value.
 * @param latest the longest delay of a message in the last minute
 */
public record Lateness(Duration patience, Duration extra, Duration latest) {
  /** The value for a replica that has seen no delays. */
  public static final Lateness NONE = new Lateness(Duration.ZERO, Duration.ZERO, Duration.ZERO);

  /**
   * A delay is significant if it exceeds a third of the timeout, the same ratio that {@link
   * io.cairn.process.Patience} uses.
   */
  private static final int LATE = 3;

  /**
   * Returns whether the delays are so long that a live peer may have been mistaken for a dead one.
   * That is the case if the election timeout has grown, or if one delay was longer than a third of
   * that timeout.
   */
  public boolean isUnusual() {
    return !extra.isZero() || latest.multipliedBy(LATE).compareTo(patience) > 0;
  }
}
