package io.cairn.coordinator.replication.election;

import java.util.Optional;

/**
 * An election in which this replica has voted, for itself or for another candidate, and whose
 * winner it does not know yet.
 *
 * <p>A replica becomes a candidate only after a majority has granted it a pre-vote. If the votes
 * then do not arrive, the voters are most likely slow, and a new election would be just as slow.
 * The replica therefore waits much longer than its election timeout for the result. It shortens
 * that wait as soon as it sees a sign that the election may have no winner.
 *
 * <p>All times are nanoseconds of one monotonic clock.
 *
 * @param candidate the replica that got the vote, or empty if this replica voted for itself
 * @param afterTimeout whether the previous leader had timed out, as opposed to having died or
 *     handed over
 * @param votedNanos the time of the vote
 * @param deadlineNanos the time at which the replica stops waiting
 */
record OpenElection(
    Optional<String> candidate, boolean afterTimeout, long votedNanos, long deadlineNanos) {
  /** Returns how much longer the replica waits. The result is 0 if the deadline has passed. */
  long remainingNanos(long now) {
    return Math.max(0, deadlineNanos - now);
  }

  /**
   * Returns this election with an earlier deadline, because it may have no winner. The outstanding
   * votes still get twice the time that has passed since this replica voted. That is a few
   * milliseconds on an idle machine, and correspondingly more on a busy one.
   */
  OpenElection inDoubt(long now) {
    long remaining = Math.min(deadlineNanos - now, 2 * (now - votedNanos));
    return new OpenElection(candidate, afterTimeout, votedNanos, now + remaining);
  }

  /**
   * Returns whether a pre-vote for the given replica would disrupt this election. The candidate
   * itself asks for another pre-vote only after it has given up.
   */
  boolean isDisruptedBy(String replica, long now) {
    return remainingNanos(now) > 0 && !candidate.equals(Optional.of(replica));
  }
}
