package io.cairn.connect;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Derives from probes of a replication slot when the log was last read to its end. It takes three
 * probes with only empty polls between them: the first sees where the log ends, the second that the
 * server has sent it up to there, and the third leaves the connector time to pass on what it got.
 * One thread probes; any thread may ask.
 */
final class LogProgress {
  /** When the last probe saw where the log ends. */
  private OptionalLong endSeenAt = OptionalLong.empty();

  private long end;

  /** The server has sent all that was written before this time. */
  private OptionalLong sentAt = OptionalLong.empty();

  private volatile OptionalLong provenAt = OptionalLong.empty();

  /** Notes a probe after an empty poll, with the time at which its query was sent. */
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

  /** Drops proof that is not complete yet, because records have come or the connection is gone. */
  void forget() {
    endSeenAt = OptionalLong.empty();
    sentAt = OptionalLong.empty();
  }

  OptionalLong provenAt() {
    return provenAt;
  }
}
