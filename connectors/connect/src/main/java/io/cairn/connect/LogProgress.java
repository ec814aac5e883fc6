package io.cairn.connect;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Determines the latest time at which a connector had read all of PostgreSQL's log. The evidence
 * comes from probes, which are queries for the state of the replication slot.
 *
 * <p>The proof takes three probes, and all of the connector's polls between them must be empty. The
 * first probe finds where the log ends. The second confirms that the server has sent the log up to
 * that position. The wait for the third gives the connector time to pass on what it received.
 *
 * <p>Only one thread may report probes. Any thread may call {@link #provenAt}.
 */
final class LogProgress {
  /** The time at which the last probe saw where the log ends. */
  private OptionalLong endSeenAt = OptionalLong.empty();

  private long end;

  /** The server has sent everything that was written before this time. */
  private OptionalLong sentAt = OptionalLong.empty();

  private volatile OptionalLong provenAt = OptionalLong.empty();

  /**
   * Records a probe that was made after an empty poll. {@code askedAt} is when its query was sent.
   */
  void probed(long askedAt, Optional<ReplicationSlot.State> found) {
    if (found.isEmpty() || !found.get().active()) {
      forget();
      return;
    }
    if (sentAt.isPresent()) {
      provenAt = sentAt;
    }
    sentAt = found.get().sent() >= end ? endSeenAt : OptionalLong.empty();
    endSeenAt = OptionalLong.of(askedAt);
    end = found.get().end();
  }

  /** Discards the probes so far, because records have arrived or the connection is lost. */
  void forget() {
    endSeenAt = OptionalLong.empty();
    sentAt = OptionalLong.empty();
  }

  OptionalLong provenAt() {
    return provenAt;
  }
}
