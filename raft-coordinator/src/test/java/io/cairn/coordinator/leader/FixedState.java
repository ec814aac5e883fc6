package io.cairn.coordinator.leader;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A leader whose state is as it is: for what only reads. */
public class FixedState implements ReplicatedState {
  private final ClusterState state;

  public FixedState(ClusterState state) {
    this.state = state;
  }

  @Override
  public ClusterState state() {
    return state;
  }

  @Override
  public long appliedIndex() {
    return 1;
  }

  @Override
  public Leadership leadership() {
    return new Leadership(Optional.of(new Term(1)), Optional.of("c1"), 1);
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("is fixed"));
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    return CompletableFuture.completedFuture(state);
  }

  @Override
  public boolean transferLeadership() {
    return false;
  }

  @Override
  public void subscribe(AppliedListener listener) {}

  @Override
  public void subscribe(LeadershipListener listener) {}

  @Override
  public void close() {}
}
