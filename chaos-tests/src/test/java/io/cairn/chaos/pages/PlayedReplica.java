package io.cairn.chaos.pages;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.coordinator.replication.GroupChangeException.Reason;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaGroup;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.process.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A coordinator's view of the {@link PlayedLog}. This class is thread-safe. */
final class PlayedReplica implements ReplicatedState, ReplicaGroup {
  private final PlayedLog log;
  private final String id;
  private final List<HostPort> voters;
  private final List<AppliedListener> appliedListeners = new CopyOnWriteArrayList<>();
  private final List<LeadershipListener> leadershipListeners = new CopyOnWriteArrayList<>();
  private @Nullable Term leads;

  PlayedReplica(PlayedLog log, String id, List<HostPort> voters) {
    this.log = log;
    this.id = id;
    this.voters = voters;
    log.add(this);
  }

  void applied(long index, ClusterState before, Batch batch, Step step) {
    AppliedListener.Applied applied =
        new AppliedListener.Applied(index, new Term(Math.max(1, log.term())), before, batch, step);
    appliedListeners.forEach(listener -> listener.onApplied(applied));
  }

  synchronized void leadershipChanged() {
    Term lost = leads;
    leads = log.leader().equals(Optional.of(id)) ? new Term(log.term()) : null;
    Term now = leads;
    for (LeadershipListener listener : leadershipListeners) {
      if (lost != null) {
        listener.onLeaderLost(lost);
      }
      if (now == null) {
        listener.onFollowing();
      } else {
        listener.onLeaderReady(now);
      }
    }
  }

  @Override
  public ClusterState state() {
    return log.state();
  }

  @Override
  public long appliedIndex() {
    return log.index();
  }

  @Override
  public synchronized Leadership leadership() {
    return new Leadership(Optional.ofNullable(leads), log.leader(), log.term());
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term asked, List<Event> events) {
    return asked.equals(leadership().readyTerm().orElse(null))
        ? CompletableFuture.completedFuture(log.append(System.currentTimeMillis(), events))
        : CompletableFuture.failedFuture(nobodyLeads());
  }

  private NotLeaderException nobodyLeads() {
    return new NotLeaderException(id + " does not lead");
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    return log.hasMajority() && log.leader().isPresent()
        ? CompletableFuture.completedFuture(log.state())
        : CompletableFuture.failedFuture(nobodyLeads());
  }

  @Override
  public boolean transferLeadership() {
    return false;
  }

  @Override
  public void subscribe(AppliedListener listener) {
    appliedListeners.add(listener);
  }

  @Override
  public synchronized void subscribe(LeadershipListener listener) {
    leadershipListeners.add(listener);
    if (leads != null) {
      listener.onLeaderReady(leads);
    }
  }

  @Override
  public ReplicaStatus status() {
    long index = log.index();
    long hash = log.hashAt(index).orElse(0);
    return new ReplicaStatus(log.term(), index, index, hash, hash, voters);
  }

  @Override
  public OptionalLong hashWithoutTextsAt(long index) {
    return log.hashAt(index); // All replicas play one log, so they have the same texts.
  }

  @Override
  public OptionalLong stateHashAt(long index) {
    return log.hashAt(index);
  }

  @Override
  public CompletableFuture<Void> change(Optional<HostPort> removing, Optional<HostPort> adding) {
    return CompletableFuture.failedFuture(
        new GroupChangeException(Reason.UNREACHABLE, "the members are played"));
  }

  @Override
  public CompletableFuture<Void> transferLeadership(Optional<HostPort> raft) {
    return CompletableFuture.failedFuture(
        new GroupChangeException(Reason.INVALID, "the members are played"));
  }

  @Override
  public boolean found(List<HostPort> all) {
    return false;
  }

  @Override
  public void close() {
    // nothing is open
  }
}
