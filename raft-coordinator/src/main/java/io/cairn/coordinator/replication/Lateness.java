package io.cairn.coordinator.replication;

import java.time.Duration;

/**
 * Describes how much the messages of other replicas are delayed, and the resulting election
 * timeout.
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
   * Returns whether delays may have caused a false timeout. That is the case if the timeout has
   * grown, or if one delay was longer than a third of the timeout.
   */
  public boolean isUnusual() {
    return !extra.isZero() || latest.multipliedBy(LATE).compareTo(patience) > 0;
  }
}
