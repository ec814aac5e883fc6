package io.cairn.coordinator.replication;

import io.cairn.process.Patience;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings with which a replica starts.
 *
 * @param membership the coordinators that the configuration file lists. Once the members have been
 *     recorded in the Raft log, the log takes precedence.
 * @param directory the directory for the log, the vote and the snapshots. No other process may use
 *     it.
 * @param bootstrap whether this replica may help to create a new cluster. If not, a replica with an
 *     empty log neither votes nor starts elections, and waits to receive the log from the others.
 * @param electionTimeout the lower limit of the election timeout. A follower starts an election
 *     when the leader has been silent for longer than the election timeout.
 * @param longestElectionTimeout the upper limit of the election timeout. {@link Patience} chooses
 *     the actual timeout between the two limits.
 * @param maxElectionDelay the time by which the elections of the followers are staggered
 * @param snapshotInterval the time between snapshots, or zero for no periodic snapshots
 */
public record ReplicationSettings(
    Membership membership,
    Path directory,
    boolean bootstrap,
    Duration electionTimeout,
    Duration longestElectionTimeout,
    Duration maxElectionDelay,
    Duration snapshotInterval) {
  /** The election timeout of a healthy cluster. */
  public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofMillis(300);

  /** The default of {@link #maxElectionDelay}. */
  public static final Duration DEFAULT_MAX_ELECTION_DELAY = Duration.ofMillis(100);

  /** The default of {@link #snapshotInterval}, which limits how much log a restart replays. */
  public static final Duration DEFAULT_SNAPSHOT_INTERVAL = Duration.ofSeconds(60);

  private static final long USUAL_HEARTBEAT_MILLIS = 100;
  private static final int FEWEST_HEARTBEATS = 3;
  private static final int MOST_HEARTBEATS = 10;

  /** Creates settings with a fixed election timeout. */
  public ReplicationSettings(
      Membership membership,
      Path directory,
      boolean bootstrap,
      Duration electionTimeout,
      Duration maxElectionDelay,
      Duration snapshotInterval) {
    this(
        membership,
        directory,
        bootstrap,
        electionTimeout,
        electionTimeout,
        maxElectionDelay,
        snapshotInterval);
  }

  /** Returns a copy with {@link #bootstrap} off, so that an empty replica waits for the log. */
  public ReplicationSettings waiting() {
    return new ReplicationSettings(
        membership,
        directory,
        false,
        electionTimeout,
        longestElectionTimeout,
        maxElectionDelay,
        snapshotInterval);
  }

  /**
   * Returns how many heartbeats the leader sends in one {@link #electionTimeout}. Heartbeats are
   * most of what an idle cluster costs, because each passes nine threads. They travel over TCP, so
   * more of them would not make up for a lost one.
   */
  public int heartbeatsPerTimeout() {
    return (int)
        Math.max(
            FEWEST_HEARTBEATS,
            Math.min(MOST_HEARTBEATS, electionTimeout.toMillis() / USUAL_HEARTBEAT_MILLIS));
  }

  /**
   * Returns the part of a pause between two heartbeats that does not count as a delay. The rest, a
   * tenth of the timeout, is a margin that lets the timeout grow in time.
   */
  public Duration expectedSilence() {
    return electionTimeout
        .dividedBy(heartbeatsPerTimeout())
        .minus(electionTimeout.dividedBy(MOST_HEARTBEATS));
  }
}
