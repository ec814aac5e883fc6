package io.cairn.coordinator.replication;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster state, replicated through the Raft log. The state changes by applying events, and the
 * events of one log entry form a <em>batch</em>. All replicas have the same state at the same log
 * index. All methods are thread-safe and do not block.
 *
 * <p>The returned futures are completed on the replica's own threads. To run slow work after a
 * future completes, use one of the future's {@code Async} methods with your own executor.
 */
public interface ReplicatedState extends AutoCloseable {
  /** Returns the latest state that this replica has applied. It may lag behind the leader's. */
  ClusterState state();

  /** Returns a log index that {@link #state()} has already reached. */
  long appliedIndex();

  /** Returns this replica's view of who the leader is. */
  Leadership leadership();

  /**
   * Proposes events, which are applied in order within one log entry. Other proposals may share
   * that entry. An empty list is a tick, which only advances the state's elapsed time.
   *
   * <p>The future completes with one outcome per event, after this replica has applied the entry
   * and notified its listeners. It can fail in four ways:
   *
   * <ul>
   *   <li>{@link NotLeaderException}: this replica does not lead in the given term. The proposal
   *       had no effect.
   *   <li>{@link CommandRejectedException}: too many proposals are waiting. The proposal had no
   *       effect.
   *   <li>{@link RuleFailedException}: the proposal is a command whose rule throws. It had no
   *       effect.
   *   <li>{@link OutcomeUnknownException}: the proposal may or may not take effect.
   * </ul>
   *
   * @param term the term in which the caller made its decision, from {@link
   *     LeadershipListener#onLeaderReady} or {@link Leadership#readyTerm}
   * @throws IllegalArgumentException if there are more events than one batch can hold
   */
  CompletableFuture<List<Outcome>> propose(Term term, List<Event> events);

  /**
   * Returns a state that includes every change that was acknowledged by any replica before this
   * call. The future fails with {@link NotLeaderException} if there is no leader or no quorum.
   */
  CompletableFuture<ClusterState> readLinearizable();

  /**
   * Asks the most up-to-date other replica to take over leadership. If that replica fails to do so,
   * this one remains the leader.
   *
   * @return false if this replica is not the leader or has no peer to ask
   */
  boolean transferLeadership();

  /** Works like {@link #transferLeadership}, but passes over the coordinators with these ids. */
  default boolean transferLeadershipExcept(Set<String> ids) {
    return transferLeadership();
  }

  /**
   * Gives the timeline the reason for the next transfer, as words that continue "c1 handed over".
   */
  default void explainHandover(String reason) {
    explainHandover(reason, false);
  }

  /** Does the same, and says whether this leader reaches too few agents. */
  default void explainHandover(String reason, boolean lacksAgents) {}

  /** Returns how much the messages of the other replicas are currently delayed. */
  default Lateness lateness() {
    return Lateness.NONE;
  }

  /** Returns whether this process knows that its log is no old copy. */
  default LogTrust trust() {
    return LogTrust.granted();
  }

  /**
   * Makes this replica step down into a later term, as if a peer had sent it that term. The next
   * leader's term is then higher still. A replica without elections ignores the call.
   */
  default void raiseTerm(long term) {}

  /** Adds a listener for the batches that are applied after this call. */
  void subscribe(AppliedListener listener);

  /**
   * Adds a leadership listener. If this replica already leads, the listener is notified at once.
   */
  void subscribe(LeadershipListener listener);

  /** Stops this replica. Proposals in flight fail with {@link OutcomeUnknownException}. */
  @Override
  void close();
}
