package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeFacts;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.GroupChangeException.Reason;
import io.cairn.coordinator.replication.HeldEntry;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.process.HostPort;
import io.cairn.process.threads.Daemons;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link ReplicaGroup} with jraft. This class is thread-safe. */
final class JraftGroup implements ReplicaGroup {
  /**
   * How long this class keeps trying to add a replica. jraft itself gives up if the new replica
   * does not respond within one election timeout. That is too short for a process that has just
   * started or that runs on a busy machine.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final long PAUSE_MILLIS = 200;

  /** A leader holds its node's lock only briefly, unless it is stepping down. */
  private static final long LOCK_MILLIS = 1_000;

  private final Source node;
  private final LogStateMachine fsm;
  private final LeadershipTracker leadership;
  private final StateHashes hashes;
  private final Rebuilding rebuilding;
  private final Executor answers;

  /**
   * A requested change of the voters, with the deadline by which a new replica must respond. Before
   * a voter is removed, this class checks twice that enough replicas are alive, with a pause in
   * between. {@code sure} is true for the second check.
   */
  private record Change(
      Optional<HostPort> removing, Optional<HostPort> adding, long deadlineNanos, boolean sure) {
    Change looked() {
      return new Change(removing, adding, deadlineNanos, true);
    }
  }

  /** Supplies the jraft node, or null while it is not running. */
  interface Source {
    @Nullable Node get();
  }

  /** The other parts of the replica that this class needs. */
  record Collaborators(StateHashes hashes, Rebuilding rebuilding, Executor answers) {}

  JraftGroup(Source node, LogStateMachine fsm, LeadershipTracker leadership, Collaborators parts) {
    this.node = node;
    this.fsm = fsm;
    this.leadership = leadership;
    this.hashes = parts.hashes();
    this.rebuilding = parts.rebuilding();
    this.answers = parts.answers();
  }

  @Override
  public ReplicaStatus status() {
    long term = leadership.view().currentTerm();
    Node current = node.get();
    if (current == null) {
      return new ReplicaStatus(term, 0, 0, 0, 0, List.of());
    }
    // Read the applied index before looking up the hash. The hash for that index is then certain
    // to have been recorded.
    LogIndexes log = LogIndexes.of(current);
    long passed = log.applied();
    long applied = heldEntry().map(held -> Math.min(passed, held.index() - 1)).orElse(passed);
    long hash = hashes.at(applied).orElse(0);
    long withoutTexts = hashes.withoutTextsAt(applied).orElse(0);
    List<HostPort> voters = votersOfLeader(current).orElseGet(() -> appliedVoters(log));
    return new ReplicaStatus(term, log.last(), applied, hash, withoutTexts, voters);
  }

  private static Optional<List<HostPort>> votersOfLeader(Node current) {
    try {
      return current.isLeader(false)
          ? NodeFacts.within(LOCK_MILLIS, (NodeImpl) current, () -> addresses(current.listPeers()))
          : Optional.empty();
    } catch (IllegalStateException over) { // The node has just lost leadership.
      return Optional.empty();
    }
  }

  private List<HostPort> appliedVoters(LogIndexes log) {
    List<HostPort> changed = fsm.voters();
    if (!changed.isEmpty() || log.last() == 0) {
      return changed;
    }
    // jraft reports the voters only when they change. If they have never changed, the voters are
    // still the initial members.
    return fsm.members().members().stream().map(ClusterMember::raft).toList();
  }

  @Override
  public Optional<HeldEntry> heldEntry() {
    return fsm.held();
  }

  @Override
  public boolean isRebuilding() {
    return rebuilding.isUnfinished();
  }

  @Override
  public OptionalLong stateHashAt(long index) {
    return status().appliedIndex() < index ? OptionalLong.empty() : hashes.at(index);
  }

  @Override
  public OptionalLong hashWithoutTextsAt(long index) {
    return status().appliedIndex() < index ? OptionalLong.empty() : hashes.withoutTextsAt(index);
  }

  @Override
  public CompletableFuture<Void> change(Optional<HostPort> removing, Optional<HostPort> adding) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    attempt(new Change(removing, adding, System.nanoTime() + PATIENCE.toNanos(), false), answer);
    return answer;
  }

  @Override
  public CompletableFuture<Void> catchUp(
      HostPort replica, Supplier<CompletableFuture<Boolean>> mayVote) {
    // The steps take the node's lock, for which the thread that answers commands must not wait.
    Executor steps = step -> Daemons.of("new-replica", step).start();
    return node.get() instanceof NodeImpl current
        ? new NewReplica(current, leadership.view().currentTerm(), replica, mayVote, steps)
            .catchUp()
        : CompletableFuture.failedFuture(new NotLeaderException("this replica does not lead"));
  }

  private void attempt(Change change, CompletableFuture<Void> answer) {
    Optional<HostPort> removing = change.removing();
    Optional<HostPort> adding = change.adding();
    Node current = node.get();
    if (current == null || !current.isLeader(false)) {
      answer.completeExceptionally(new NotLeaderException("this replica does not lead"));
      return;
    }
    try {
      List<PeerId> peers = current.listPeers();
      Optional<String> refusal =
          QuorumRule.refusal(
              addresses(peers), addresses(current.listAlivePeers()), removing, adding);
      if (refusal.isPresent()) {
        answer.completeExceptionally(new GroupChangeException(Reason.QUORUM, refusal.get()));
        return;
      }
      if (removing.isPresent() && !change.sure()) {
        // A replica that has only just died still counts as alive, so check again later.
        later(
            current.getOptions().getLeaderLeaseTimeoutMs() + PAUSE_MILLIS, change.looked(), answer);
        return;
      }
      Configuration wanted = new Configuration(peers);
      removing.map(JraftAddresses::peer).ifPresent(wanted::removePeer);
      adding.map(JraftAddresses::peer).ifPresent(wanted::addPeer);
      current.changePeers(wanted, status -> answers.execute(() -> end(status, change, answer)));
    } catch (IllegalStateException over) { // jraft throws this if the node is no longer the leader.
      answer.completeExceptionally(new NotLeaderException(String.valueOf(over.getMessage())));
    }
  }

  private void later(long millis, Change change, CompletableFuture<Void> answer) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, answers)
        .execute(() -> attempt(change, answer));
  }

  private void end(Status status, Change change, CompletableFuture<Void> answer) {
    if (status.isOk()) {
      answer.complete(null);
    } else if (status.getCode() == RaftError.EBUSY.getNumber()) {
      answer.completeExceptionally(busy());
    } else if (status.getCode() == RaftError.ECATCHUP.getNumber()
        && System.nanoTime() - change.deadlineNanos() < 0) {
      later(PAUSE_MILLIS, change, answer);
    } else if (status.getCode() == RaftError.ECATCHUP.getNumber()) {
      answer.completeExceptionally(
          new GroupChangeException(
              Reason.UNREACHABLE,
              "no coordinator accepts the log at "
                  + change.adding().map(HostPort::toString).orElse("the new address")
                  + "; start it first (bootstrap: false, an empty directory), and check"
                  + " that it listens on this address"));
    } else {
      answer.completeExceptionally(new NotLeaderException(String.valueOf(status.getErrorMsg())));
    }
  }

  @Override
  public CompletableFuture<Void> transferLeadership(Optional<HostPort> raft) {
    Node current = node.get();
    if (current == null || !leadership.view().isReady()) {
      return CompletableFuture.failedFuture(new NotLeaderException("this replica does not lead"));
    }
    Status status =
        current.transferLeadershipTo(raft.map(JraftAddresses::peer).orElse(PeerId.ANY_PEER));
    if (status.isOk()) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.failedFuture(
        switch (RaftError.forNumber(status.getCode())) {
          case EBUSY -> busy();
          case EPERM -> new NotLeaderException("this replica does not lead");
          default ->
              new GroupChangeException(
                  Reason.INVALID,
                  raft.map(address -> address + " does not vote")
                      .orElse("there is no other replica that could lead"));
        });
  }

  /**
   * Asks the first of these members that votes to take over, and returns whether there is one.
   * Members that have not answered lately come last, because jraft accepts a transfer to a dead
   * one.
   */
  boolean transferToOneOf(Stream<ClusterMember> members) {
    List<HostPort> alive = aliveVoters();
    return members
        .map(ClusterMember::raft)
        .sorted(Comparator.comparing(raft -> !alive.contains(raft)))
        .anyMatch(raft -> !transferLeadership(Optional.of(raft)).isCompletedExceptionally());
  }

  private List<HostPort> aliveVoters() {
    Node current = node.get();
    try {
      return current == null ? List.of() : addresses(current.listAlivePeers());
    } catch (IllegalStateException leadsNoMore) {
      return List.of();
    }
  }

  @Override
  public boolean found(List<HostPort> voters) {
    Node current = node.get();
    if (current == null || current.getLastLogIndex() > 0 || !fsm.voters().isEmpty()) {
      return false;
    }
    Configuration first = new Configuration();
    voters.forEach(address -> first.addPeer(JraftAddresses.peer(address)));
    // COMMIT POINT: an empty replica that helps to bootstrap a cluster cannot have lost any votes,
    // so it may vote.
    return rebuilding.cleared() && current.resetPeers(first).isOk();
  }

  private static List<HostPort> addresses(List<PeerId> peers) {
    return peers.stream().map(JraftAddresses::address).toList();
  }

  private static GroupChangeException busy() {
    return new GroupChangeException(
        Reason.BUSY,
        "another change of the members, or of the leader, is under way; try again when it is done");
  }
}
