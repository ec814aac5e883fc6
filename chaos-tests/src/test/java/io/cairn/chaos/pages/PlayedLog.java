package io.cairn.chaos.pages;

import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * One log for all replicas, which have applied all of it at any time: the shipped state machine
 * without Raft. Who leads is said from outside. Thread-safe.
 */
final class PlayedLog {
  private static final int REMEMBERED = 1_000;

  private final List<PlayedReplica> replicas = new ArrayList<>();
  private final TreeMap<Long, Long> hashes = new TreeMap<>();
  private ClusterState state = ClusterState.empty();
  private long index;
  private long wallMillis;
  private long term;
  private Optional<String> leader = Optional.empty();
  private boolean majority = true;

  /** The first batch will be of that time. */
  PlayedLog(long wallMillis) {
    this.wallMillis = wallMillis;
  }

  synchronized void add(PlayedReplica replica) {
    replicas.add(replica);
  }

  /** Appends what happened at that time, by the wall clock; none is before the last one. */
  synchronized List<Outcome> append(long atMillis, List<Event> events) {
    long elapsed = Math.max(0, atMillis - wallMillis);
    wallMillis += elapsed;
    ClusterState before = state;
    Batch batch = new Batch(elapsed, wallMillis, events);
    Step step = StateMachine.apply(before, batch);
    state = step.next();
    index++;
    hashes.put(index, state.stateHash());
    if (hashes.size() > REMEMBERED) {
      hashes.pollFirstEntry();
    }
    replicas.forEach(replica -> replica.applied(index, before, batch, step));
    return step.outcomes();
  }

  /** From that time on that one leads, in the next term; empty: nobody does. */
  void elect(long atMillis, Optional<String> id) {
    List<PlayedReplica> all;
    synchronized (this) {
      term++;
      leader = id;
      all = List.copyOf(replicas);
    }
    all.forEach(PlayedReplica::leadershipChanged);
    id.ifPresent(now -> append(atMillis, List.of(new MemberEvent.LeaderStarted(term(), now))));
  }

  /** Whether enough replicas live to agree on anything. */
  synchronized void majority(boolean there) {
    majority = there;
  }

  synchronized boolean hasMajority() {
    return majority;
  }

  synchronized ClusterState state() {
    return state;
  }

  synchronized long index() {
    return index;
  }

  synchronized long term() {
    return term;
  }

  synchronized Optional<String> leader() {
    return leader;
  }

  synchronized OptionalLong hashAt(long asked) {
    Long hash = hashes.get(asked);
    return hash == null ? OptionalLong.empty() : OptionalLong.of(hash);
  }
}
