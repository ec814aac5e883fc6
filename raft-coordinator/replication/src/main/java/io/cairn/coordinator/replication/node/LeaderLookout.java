package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.entity.PeerId;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.election.DeathCheck;
import io.cairn.coordinator.replication.election.ElectionTimes;
import io.cairn.coordinator.replication.election.LeaderWatch;
import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.coordinator.replication.election.PortProber;
import io.cairn.coordinator.replication.election.RaftTimers;
import io.cairn.coordinator.replication.election.Succession;
import io.cairn.coordinator.replication.election.VoteRequests;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.replication.rpc.ReplicaOptions;
import io.cairn.coordinator.state.event.MemberEvent.LeaderStarted;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.HostPort;
import io.cairn.process.Patience;
import io.cairn.process.StartPace;
import io.cairn.protocol.channel.TlsEngines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Wires together the classes with which a replica detects that it has lost its leader. It tells
 * {@link LeaderWatch} and {@link DeathCheck} about each message from a leader and about each closed
 * connection. It also creates jraft's timers and node options, which follow the conclusions of
 * those two classes. This class is thread-safe.
 */
final class LeaderLookout implements LeadershipListener, AutoCloseable {
  /**
   * The connect timeout for testing whether the leader's port is still open. A reachable machine
   * responds within milliseconds.
   */
  private static final int PROBE_MILLIS = 200;

  private final NodeId node;
  private final HostPort self;
  private final Supplier<List<HostPort>> voters;
  private final Duration usual;
  private final LeaderWatch watch;
  private final ElectionTimes times;
  private final DeathCheck deaths;

  /**
   * Creates the lookout for a jraft node. The lookout must be created before that node.
   *
   * @param voters supplies the current Raft addresses of all members
   */
  LeaderLookout(ReplicationSettings settings, NodeId node, Supplier<List<HostPort>> voters) {
    this.node = node;
    this.self = settings.membership().self().raft();
    this.voters = voters;
    this.usual = settings.electionTimeout();
    this.watch =
        new LeaderWatch(
            new Patience(settings.electionTimeout(), settings.longestElectionTimeout()),
            settings.maxElectionDelay().toNanos(),
            settings.expectedSilence(),
            System.nanoTime());
    watch.patience().startedSlower(StartPace.timesSlower(), System.nanoTime());
    this.times = new ElectionTimes(watch, this::rank, System::nanoTime);
    this.deaths =
        new DeathCheck(
            settings.membership().selfId(),
            watch,
            LeaderLookout::probe,
            times::look,
            System::nanoTime);
    RaftTimers.register(node, times);
  }

  /**
   * Returns node options whose timeouts come from this lookout. No timer starts or ends an election
   * until the options are {@linkplain ReplicaOptions#of attached} to the opened node.
   */
  ReplicaOptions options(Optional<TlsEngines> tls) {
    times.holdTimers();
    return new ReplicaOptions(tls, watch, times, deaths::leader);
  }

  /** Returns the current message delays and election timeout. */
  Lateness lateness() {
    long now = System.nanoTime();
    Duration patience = Duration.ofNanos(watch.patience().nanos(now));
    return new Lateness(
        patience, patience.minus(usual), Duration.ofNanos(watch.patience().latestNanos(now)));
  }

  /** Records a message from a leader. */
  void heard(long term, String peer) {
    deaths.heard(term, () -> address(peer));
    succession().led(term, System.nanoTime());
  }

  /** Records that this replica has become the leader. */
  @Override
  public void onLeaderReady(Term term) {
    deaths.leads(term.value());
  }

  @Override
  public void onLeaderLost(Term term) {
    succession().steppedDown(term.value(), System.nanoTime());
  }

  /** Records that the connection of another coordinator has closed. */
  void connectionLost() {
    deaths.connectionLost();
    times.rescheduleVoteTimer();
  }

  /** Returns the pre-vote policy, which keeps candidates from disrupting each other. */
  VoteRequests.Candidates candidates() {
    return new VoteRequests.Candidates() {
      @Override
      public boolean mustWait(PeerId candidate, boolean newer) {
        long now = System.nanoTime();
        watch.asked(now);
        if (watch.wouldDisrupt(candidate.toString(), now)) {
          return true;
        }
        int own = rank();
        return !newer && own < rankOf(JraftAddresses.address(candidate)) && watch.insists(now);
      }

      @Override
      public void granted() {
        watch.yielded(System.nanoTime());
        times.look();
      }

      @Override
      public void voted(PeerId candidate, long term) {
        watch.votedFor(candidate.toString(), term, System.nanoTime());
      }
    };
  }

  /**
   * Returns this replica's rank. Replicas start their elections one after another, and the rank is
   * the number of replicas whose turn comes earlier. The most recent leader is not counted.
   */
  private int rank() {
    return rankOf(self);
  }

  private int rankOf(HostPort voter) {
    Optional<HostPort> leader = deaths.leader();
    List<String> left =
        voters.get().stream()
            .filter(other -> !leader.equals(Optional.of(other)))
            .map(HostPort::toString)
            .sorted()
            .toList();
    int rank = left.indexOf(voter.toString());
    return rank < 0 ? left.size() : rank;
  }

  private static Optional<HostPort> address(String peer) {
    PeerId id = new PeerId();
    return id.parse(peer) ? Optional.of(JraftAddresses.address(id)) : Optional.empty();
  }

  Succession succession() {
    return watch.succession();
  }

  /** Adds to the first event of this replica's term how the former term ended. */
  LeaderStarted explained(LeaderStarted started, ClusterState state) {
    return succession()
        .explained(started, state, watch, System.nanoTime(), System.currentTimeMillis());
  }

  private static ProbeResult probe(HostPort address) {
    return PortProber.probe(address.host(), address.port(), PROBE_MILLIS);
  }

  @Override
  public void close() {
    RaftTimers.forget(node);
    deaths.close();
  }
}
