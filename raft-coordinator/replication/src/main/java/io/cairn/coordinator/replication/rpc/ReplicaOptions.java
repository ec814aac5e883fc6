package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.core.NodeFacts;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.coordinator.replication.election.ElectionTimes;
import io.cairn.coordinator.replication.election.LeaderWatch;
import io.cairn.coordinator.replication.election.VoteAnswer;
import io.cairn.process.HostPort;
import io.cairn.process.Patience;
import io.cairn.protocol.channel.TlsEngines;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The jraft options of one replica, including its TLS settings and its adaptive timeouts. jraft
 * does not cache the timeouts, but calls their getters whenever it needs them. The getters can
 * therefore return the current values from {@link LeaderWatch}.
 */
public final class ReplicaOptions extends NodeOptions {
  /** The usual connect timeout. It is short so that a dead host does not delay an election. */
  private static final int SHORTEST_CONNECT_MILLIS = 100;

  /**
   * The longest connect timeout. jraft holds its lock while connecting, and cannot receive
   * heartbeats during that time.
   */
  private static final int LONGEST_CONNECT_MILLIS = 1_000;

  private final Optional<TlsEngines> tls;
  private final LeaderWatch watch;
  private final ElectionTimes times;
  private final Supplier<Optional<HostPort>> leader;
  private volatile @Nullable NodeImpl node;

  /**
   * Creates the options for a node that has not been created yet.
   *
   * @param leader supplies the most recent leader, unless that was this replica
   */
  public ReplicaOptions(
      Optional<TlsEngines> tls,
      LeaderWatch watch,
      ElectionTimes times,
      Supplier<Optional<HostPort>> leader) {
    this.tls = tls;
    this.watch = watch;
    this.times = times;
    this.leader = leader;
  }

  Optional<TlsEngines> tls() {
    return tls;
  }

  /** Records how long a follower took to answer an AppendEntries request. */
  void answered(long delayNanos, long now) {
    patience().waited(delayNanos, now);
    watch.electionAdvanced(now);
  }

  private Patience patience() {
    return watch.patience();
  }

  /** Wraps the callback of a vote or pre-vote request that is about to be sent. */
  InvokeCallback voteAnswer(boolean preVote, InvokeCallback callback) {
    return new VoteAnswer(preVote, callback, watch, times, System::nanoTime);
  }

  /**
   * Returns whether the endpoint belongs to a leader that has been proved dead and has no successor
   * yet.
   */
  boolean isKnownDead(Endpoint endpoint) {
    return watch.knowsOfDeath()
        && leader.get().equals(Optional.of(JraftAddresses.address(endpoint)));
  }

  /** Attaches these options to their node once it has been opened, and lets elections begin. */
  public void of(NodeImpl opened) {
    node = opened;
    times.releaseTimers();
  }

  /** Returns the current election timeout, which is 0 if the leader has been proved dead. */
  @Override
  public int getElectionTimeoutMs() {
    NodeImpl opened = node;
    if (opened == null) {
      return super.getElectionTimeoutMs();
    }
    return watch.knowsOfDeath() && watch.isDead(NodeFacts.term(opened)) ? 0 : timeoutMillis();
  }

  /**
   * Returns how long a leader stays in office without responses from a majority. This time is
   * longer than the election timeout. The followers therefore decide when to replace a leader,
   * before that leader would step down by itself.
   */
  @Override
  public int getLeaderLeaseTimeoutMs() {
    return timeoutMillis() * 3 / 2;
  }

  @Override
  public int getRpcConnectTimeoutMs() {
    return Math.max(
        SHORTEST_CONNECT_MILLIS, Math.min(LONGEST_CONNECT_MILLIS, patienceMillis() / 3));
  }

  private int timeoutMillis() {
    return (int) TimeUnit.NANOSECONDS.toMillis(watch.timeoutNanos(System.nanoTime()));
  }

  private int patienceMillis() {
    return (int) TimeUnit.NANOSECONDS.toMillis(patience().nanos(System.nanoTime()));
  }

  /** Adds the reason to the request with which this leader hands over. */
  TimeoutNowRequest explained(TimeoutNowRequest handover) {
    return watch.succession().explained(handover, System.nanoTime());
  }
}
