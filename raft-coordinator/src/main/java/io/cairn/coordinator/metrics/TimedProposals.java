package io.cairn.coordinator.metrics;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.LogTrust;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Wraps a replica, and measures how long its proposals and reads take. The durations are recorded
 * on the threads that complete the futures, not on the apply thread. This class is as thread-safe
 * as the wrapped replica.
 */
public final class TimedProposals implements ReplicatedState {
  /**
   * The upper bounds of the histogram's buckets. The smallest fits a commit on a fast disk, and the
   * largest fits a wait for an election.
   */
  private static final Duration[] BOUNDS =
      LongStream.of(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 5_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final ReplicatedState replica;
  private final Timer commit;
  private final Timer read;
  private final Timer failed;

  /** Creates a wrapper that records its times in this registry. */
  public TimedProposals(ReplicatedState replica, MeterRegistry registry) {
    this.replica = replica;
    this.commit =
        Timer.builder("cairn.raft.commit")
            .description("Time from a proposal on this leader until this leader has applied it")
            .serviceLevelObjectives(BOUNDS)
            .register(registry);
    this.read =
        Timer.builder("cairn.raft.read")
            .description("Duration of linearizable reads on this replica")
            .serviceLevelObjectives(BOUNDS)
            .register(registry);
    this.failed =
        Timer.builder("cairn.raft.unanswered")
            .description("Proposals and reads that ended without an outcome")
            .register(registry);
  }

  @Override
  public ClusterState state() {
    return replica.state();
  }

  @Override
  public long appliedIndex() {
    return replica.appliedIndex();
  }

  @Override
  public Leadership leadership() {
    return replica.leadership();
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return timed(commit, replica.propose(term, events));
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    return timed(read, replica.readLinearizable());
  }

  private <T> CompletableFuture<T> timed(Timer timer, CompletableFuture<T> answer) {
    long begun = System.nanoTime();
    return answer.whenComplete(
        (outcome, failure) ->
            (failure == null ? timer : failed)
                .record(System.nanoTime() - begun, TimeUnit.NANOSECONDS));
  }

  @Override
  public LogTrust trust() {
    return replica.trust();
  }

  @Override
  public void raiseTerm(long term) {
    replica.raiseTerm(term);
  }

  @Override
  public Lateness lateness() {
    return replica.lateness();
  }

  @Override
  public void explainHandover(String reason, boolean lacksAgents) {
    replica.explainHandover(reason, lacksAgents);
  }

  @Override
  public boolean transferLeadership() {
    return replica.transferLeadership();
  }

  @Override
  public boolean transferLeadershipExcept(Set<String> ids) {
    return replica.transferLeadershipExcept(ids);
  }

  @Override
  public void subscribe(AppliedListener listener) {
    replica.subscribe(listener);
  }

  @Override
  public void subscribe(LeadershipListener listener) {
    replica.subscribe(listener);
  }

  @Override
  public void close() {
    replica.close();
  }
}
