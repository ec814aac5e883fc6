package io.cairn.coordinator.replication.election;

import io.cairn.process.Patience;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a follower should start an election. An election is due when the leader has sent
 * nothing for longer than the adaptive election timeout, which {@link Patience} supplies. It is due
 * without that wait when {@link DeathCheck} has proved that the leader is dead.
 *
 * <p>To avoid split votes, the replicas take turns. A replica's <em>rank</em> is the number of
 * replicas whose turn comes earlier. Each replica delays its election by its rank multiplied by a
 * short interval, the <em>spread</em>. After granting a pre-vote, a replica gives that candidate
 * time to win. While a replica is a candidate itself, it denies pre-votes to replicas whose turn
 * comes later.
 *
 * <p>After a replica has voted, it waits for the result of that {@link OpenElection}, and neither
 * starts nor supports another one. The duration of an election that follows a timeout shows how
 * slow the cluster is, so the election timeout grows to match it.
 *
 * <p>This class is thread-safe and does not read a clock itself. All times are nanoseconds of one
 * monotonic clock.
 */
public final class LeaderWatch {
  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int AGAIN_PER_PATIENCE = 6;

  /** How many election timeouts a replica waits at most for the result of an election. */
  private static final int TIMEOUTS_PER_ELECTION = 16;

  /** The result of trying to connect to a replica's port. */
  public enum ProbeResult {
    /** A process is listening on the port, although it may be frozen. */
    ACCEPTS,
    /** The machine reports that no process is listening on the port. */
    REFUSES,
    /** There was no response in time. */
    SILENT
  }

  private final Patience patience;
  private final Succession succession = new Succession();
  private final long spreadNanos;
  private final long expectedSilenceNanos;
  private long term;
  private long ownTerm;
  private long heardNanos;
  private long restartedNanos;
  private long lostNanos;
  private long deadTerm;
  private long deadNanos;
  private long yieldedNanos;
  private long stoodNanos;
  private @Nullable OpenElection election;

  /** Creates the watch of a replica that knows no leader yet. */
  public LeaderWatch(Patience patience, long spreadNanos, long now) {
    this(patience, spreadNanos, Duration.ZERO, now);
  }

  /** Creates a watch for which a leader's silence is a delay only beyond the expected time. */
  public LeaderWatch(Patience patience, long spreadNanos, Duration expectedSilence, long now) {
    this.expectedSilenceNanos = expectedSilence.toNanos();
    this.patience = patience;
    this.spreadNanos = spreadNanos;
    this.heardNanos = now;
    this.restartedNanos = now;
    this.lostNanos = now - 1;
    this.yieldedNanos = now - Patience.LONGEST.toNanos();
    this.stoodNanos = yieldedNanos;
  }

  /** Returns the adaptive election timeout. */
  public Patience patience() {
    return patience;
  }

  public Succession succession() {
    return succession;
  }

  /** Returns whether this replica was the leader of the last term that it knows. */
  synchronized boolean ledLast() {
    return term == ownTerm;
  }

  /**
   * Records that this replica is the leader of a term. The return value has the same meaning as
   * that of {@link #heard}.
   */
  public synchronized boolean leads(long ofTerm, long now) {
    ownTerm = Math.max(ownTerm, ofTerm);
    return heard(ofTerm, now);
  }

  /**
   * Records a message from the leader of a term.
   *
   * @return whether this is a new leader and the previous one had timed out. If the previous leader
   *     turns out to be alive, the caller should call {@link Patience#wasTooShort}.
   */
  public synchronized boolean heard(long ofTerm, long now) {
    if (ofTerm < term) {
      return false; // This is a delayed message from an earlier leader.
    }
    long silence = now - heardNanos;
    heardNanos = now;
    if (ofTerm == term) {
      patience.waited(Math.max(0, silence - expectedSilenceNanos), now);
      return false;
    }
    boolean givenUp = isTimeout(silence, now) || (election != null && election.afterTimeout());
    for (long skipped = term + 2; term > 0 && skipped < Math.min(ofTerm, term + 6); skipped++) {
      patience.wasTooShort(
          // One term without a leader is a normal split vote. Several such terms indicate a busy
          // machine.
          now);
    }
    electionAdvanced(now);
    election = null;
    term = ofTerm;
    return givenUp;
  }

  private boolean isTimeout(long silenceNanos, long now) {
    return term > 0 && term != deadTerm && silenceNanos >= patience.nanos(now);
  }

  /**
   * Records a message that brings the open election closer to its end, such as a vote or a response
   * to the winner. After a timeout, the election timeout grows with the time taken so far. A
   * message that comes later than any timeout is ignored, because this replica was then paused or
   * cut off.
   */
  public synchronized void electionAdvanced(long now) {
    if (election != null
        && election.afterTimeout()
        && now - election.votedNanos() < Patience.LONGEST.toNanos()) {
      patience.allowFor(now - election.votedNanos(), now);
    }
  }

  /** Records that this replica has become a candidate, and so has voted for itself. */
  synchronized void votedForItself(long now) {
    await(Optional.empty(), now);
  }

  /** Records that this replica has granted its vote in the given term to another replica. */
  public synchronized void votedFor(String candidate, long ofTerm, long now) {
    if (ofTerm > term) { // Otherwise the winner was heard before its request was answered.
      await(Optional.of(candidate), now);
    }
  }

  private void await(Optional<String> candidate, long now) {
    long deadline = now + patience.multipleNanos(TIMEOUTS_PER_ELECTION, now);
    election = new OpenElection(candidate, isTimeout(now - heardNanos, now), now, deadline);
  }

  /** Records that a voter has denied the request that this replica sent at {@code askedNanos}. */
  synchronized void voteDenied(long askedNanos, long now) {
    if (election != null && askedNanos - election.votedNanos() >= 0) {
      election = election.inDoubt(now);
    }
  }

  /** Returns how much longer this replica waits for the result of an election, or 0. */
  synchronized long awaitsResultNanos(long now) {
    return election == null ? 0 : election.remainingNanos(now);
  }

  /** Returns whether a pre-vote for the candidate would disrupt the election that is open. */
  public synchronized boolean wouldDisrupt(String candidate, long now) {
    return election != null && election.isDisruptedBy(candidate, now);
  }

  /**
   * Returns whether the pre-vote that this replica requested at {@code askedNanos} is outdated,
   * because the replica has heard a leader since then, or now waits for the result of an election.
   */
  synchronized boolean isPreVoteOutdated(long askedNanos, long now) {
    return heardNanos - askedNanos > 0 || awaitsResultNanos(now) > 0;
  }

  /** Returns the election timeout, which is longer while an election is open. */
  public synchronized long timeoutNanos(long now) {
    return patience.multipleNanos(awaitsResultNanos(now) > 0 ? TIMEOUTS_PER_ELECTION : 1, now);
  }

  /** Restarts the election timeout, because this replica has voted or has stepped down. */
  public synchronized void restarted(long now) {
    restartedNanos = now;
  }

  /** Records that the connection of another replica has closed. It may be a leader or candidate. */
  public synchronized void connectionLost(long now) {
    lostNanos = now;
    if (election != null) {
      election = election.inDoubt(now);
    }
  }

  /**
   * Records the result of trying to connect to the leader of the given term.
   *
   * @return whether the leader is dead. That is the case if a connection has closed since the
   *     leader's last message, and the leader's port now refuses connections.
   */
  public synchronized boolean probed(long ofTerm, ProbeResult result, long now) {
    return ofTerm == term && isRefused(result) && died(now);
  }

  /**
   * Records a pre-vote request from another replica. Such a request means that the other replica
   * has lost the leader. If this replica has also seen a connection close since the leader's last
   * message, the leader counts as dead, and its port need not be tested.
   */
  public synchronized void asked(long now) {
    var unused = died(now);
  }

  private boolean died(long now) {
    if (term == 0 || term == ownTerm || lostNanos - heardNanos <= 0) {
      return false;
    }
    if (deadTerm != term) {
      deadTerm = term;
      deadNanos = now;
    }
    return true;
  }

  private static boolean isRefused(ProbeResult result) {
    return result == ProbeResult.REFUSES;
  }

  /** Returns whether the most recent leader has been proved dead. */
  public synchronized boolean knowsOfDeath() {
    return deadTerm > 0 && deadTerm == term;
  }

  /** Returns whether the leader of the given term has been proved dead. */
  public synchronized boolean isDead(long ofTerm) {
    return ofTerm > 0 && ofTerm == deadTerm;
  }

  /** Returns the latest term whose leader has sent a message, or 0 if there is none. */
  public synchronized long term() {
    return term;
  }

  /** Returns the time of the last message from a leader. */
  public synchronized long heardNanos() {
    return heardNanos;
  }

  /** Records that this replica has granted a pre-vote, and so lets that candidate go first. */
  public synchronized void yielded(long now) {
    yieldedNanos = now;
  }

  /** Records that this replica has started an election. */
  public synchronized void stood(long now) {
    if (now - stoodNanos > attemptNanos(now)) {
      stoodNanos = now;
    }
  }

  /**
   * Returns whether this replica is currently a candidate. If so, the replicas whose turn comes
   * later have to wait.
   */
  public synchronized boolean insists(long now) {
    return now - stoodNanos <= attemptNanos(now);
  }

  /**
   * Returns the time until this replica should start an election. The result is 0 or less if the
   * election is already due.
   *
   * @param rank the number of replicas whose turn comes before that of this replica
   */
  public synchronized long untilDueNanos(long now, int rank) {
    // An open election can end at any time, and the usual timeout applies again from then on.
    long awaited = Math.min(awaitsResultNanos(now), patience.nanos(now));
    long due = Math.max(dueNanos(now, rank) - now, yieldedForNanos(now));
    return awaited > 0 ? Math.max(due, awaited) : due;
  }

  private long dueNanos(long now, int rank) {
    if (isGivenUpAsDead()) {
      // Stagger the elections by rank here too, because the replicas may not notice the death at
      // the same moment.
      return deadNanos + spreadNanos / 3 * rank;
    }
    long needed = patience.nanos(now);
    long spread = Math.max(spreadNanos, needed / AGAIN_PER_PATIENCE) * rank;
    return later(heardNanos, restartedNanos) + needed + spread;
  }

  private long yieldedForNanos(long now) {
    return yieldedNanos + attemptNanos(now) - now;
  }

  /** Returns a generous estimate of how long one election takes. */
  private long attemptNanos(long now) {
    return patience.nanos(now) / 2;
  }

  /**
   * Returns the pause before this replica repeats its pre-vote request. The request must be
   * repeated because the other replicas deny it until they too have noticed that the leader is
   * gone.
   */
  public synchronized long againNanos(long now) {
    return isGivenUpAsDead()
        ? AGAIN_NANOS
        : Math.max(AGAIN_NANOS, patience.nanos(now) / AGAIN_PER_PATIENCE);
  }

  /** Returns whether the leader is proved dead and this replica has not voted since. */
  private boolean isGivenUpAsDead() {
    return knowsOfDeath() && deadNanos - restartedNanos > 0;
  }

  private static long later(long a, long b) {
    return a - b > 0 ? a : b;
  }
}
