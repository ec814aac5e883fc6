package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.replication.CommandRejectedException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.process.threads.Futures;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.AgentReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the agents' reports to the Raft log. A report is a message in which an agent sends task
 * statuses, checkpoint acks and sink commits. Once a report has been applied, this class confirms
 * it to the agent.
 *
 * <p>A report waits if the log cannot accept it yet, or for the other {@linkplain FrequentReports
 * reports of a frequent checkpoint}. If it is unknown whether a report was logged, the session is
 * ended. The agent then reconnects and sends all unconfirmed reports again. Only the single thread
 * that runs all sessions may use this class.
 */
final class Reports {
  /**
   * Reports share a proposal up to this size, which is a quarter of that of the largest single one.
   */
  private static final long MAX_BYTES_TOGETHER = 256 << 10;

  private final Sessions sessions;
  private final ReplicatedState replicated;
  private final Executor owner;
  private final AgentTroubles troubles;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /**
   * A report that has not been proposed yet. {@link Backpressure} bounds the number of such
   * reports.
   */
  private record Waiting(
      ConnectedAgent agent, AgentSession session, long batch, List<Event> events, long bytes) {}

  Reports(Sessions sessions, ReplicatedState replicated, Executor owner, AgentTroubles troubles) {
    this.sessions = sessions;
    this.replicated = replicated;
    this.owner = owner;
    this.troubles = troubles;
  }

  /**
   * Accepts a report. Returns true if it now waits for the log; in that case this class tells the
   * agent's {@link Backpressure.Share} when the report is finished.
   */
  boolean take(ConnectedAgent agent, AgentSession session, AgentMessage message) {
    Term term = sessions.leading();
    if (term == null) {
      sessions.sendAway(agent);
      return false;
    }
    AgentReport report = message.getReport();
    List<Event> events =
        session.report(
            report, !troubles.storeTrouble().isEmpty(), replicated.state().members().format());
    if (events.isEmpty()) {
      session.applied(report.getBatch());
      return false;
    }
    waiting.add(
        new Waiting(agent, session, report.getBatch(), events, message.getSerializedSize()));
    retry();
    return true;
  }

  /**
   * Declares an agent lost at once, because it has announced that it is stopping. If the proposal
   * fails, the agent is declared lost later, when its lease expires.
   */
  void leaves(AgentSession session) {
    flush();
    Term term = sessions.leading();
    if (term != null) {
      var unused =
          replicated.propose(
              term,
              List.of(
                  new AgentEvent.AgentLost(
                      session.agent(), session.incarnation(), SalvageWait.OFFERED, true)));
    }
  }

  /**
   * Records in the log that an agent has been told to stop, so that its tasks are moved. If the
   * proposal fails, the agent's next heartbeat repeats it.
   */
  void stops(AgentSession session) {
    Term term = sessions.leading();
    if (term != null && StoppingAgents.isUnrecorded(replicated.state(), session.agent())) {
      var unused =
          replicated.propose(
              term, List.of(new AgentEvent.AgentStopping(session.agent(), session.incarnation())));
    }
  }

  /**
   * Proposes the waiting reports, except those that can wait for the rest of a frequent checkpoint.
   */
  private void retry() {
    propose(false);
  }

  /** Proposes all waiting reports. Call it periodically, because that bounds their wait. */
  void flush() {
    propose(true);
  }

  /** Proposes reports in their order of arrival, until the log accepts no more. */
  private void propose(boolean all) {
    Term term = sessions.leading();
    while (term != null && !waiting.isEmpty()) {
      ClusterState state = replicated.state();
      List<Waiting> together = new ArrayList<>();
      List<Event> events = new ArrayList<>();
      boolean isFull = takeTogether(together, events);
      if (!all && !isFull && FrequentReports.canWait(state, events)) {
        putBack(together);
        return;
      }
      if (together.isEmpty()) {
        return;
      }
      CompletableFuture<List<Outcome>> answer = append(term, state, events);
      if (answer.isCompletedExceptionally() && isRejected(answer.handle((o, e) -> e).join())) {
        putBack(together);
        return;
      }
      var unused =
          answer.whenComplete((outcomes, error) -> owner.execute(() -> ended(together, error)));
    }
  }

  private CompletableFuture<List<Outcome>> append(
      Term term, ClusterState state, List<Event> events) {
    List<Event> beginnings = FrequentReports.beginnings(state, events, troubles);
    List<Event> all = new ArrayList<>(beginnings);
    all.addAll(events);
    // A log that may be an old copy completes nothing.
    all.addAll(
        replicated.trust().isGranted() ? FrequentReports.completions(state, events) : List.of());
    if (Batch.count(all) <= Batch.MAX_EVENTS) {
      return replicated.propose(term, all);
    }
    CompletableFuture<List<Outcome>> begun = replicated.propose(term, beginnings);
    return begun.isCompletedExceptionally() ? begun : replicated.propose(term, events);
  }

  /** Takes the reports for one proposal, and returns whether it has room for no more. */
  private boolean takeTogether(List<Waiting> together, List<Event> events) {
    long bytes = 0;
    int count = 0;
    for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
      if (!sessions.isHere(next.agent)) {
        waiting.remove().agent.share().settled(next.bytes);
        continue;
      }
      bytes += next.bytes;
      count += Batch.count(next.events);
      if (!together.isEmpty() && (bytes > MAX_BYTES_TOGETHER || count > Batch.MAX_EVENTS / 4)) {
        return true;
      }
      together.add(waiting.remove());
      events.addAll(next.events);
    }
    return false;
  }

  private void putBack(List<Waiting> reports) {
    for (int i = reports.size() - 1; i >= 0; i--) {
      waiting.addFirst(reports.get(i));
    }
  }

  /**
   * Drops the waiting reports, because the leadership has ended and all agents were disconnected.
   */
  void clear() {
    waiting.forEach(report -> report.agent.share().settled(report.bytes));
    waiting.clear();
  }

  private void ended(List<Waiting> reports, @Nullable Throwable error) {
    if (error != null && isRejected(error) && sessions.leading() != null) {
      putBack(reports); // the log was full, so the reports were certainly not logged
      return; // they are retried after the next commit, or by the periodic sweep
    }
    for (Waiting report : reports) {
      report.agent.share().settled(report.bytes);
      if (!sessions.isHere(report.agent)) {
        continue;
      }
      if (error == null) {
        report.session.applied(report.batch);
      } else {
        sessions.sendAway(report.agent);
      }
    }
    if (error == null) {
      retry();
    }
  }

  private static boolean isRejected(@Nullable Throwable error) {
    return error != null && Futures.unwrap(error) instanceof CommandRejectedException;
  }
}
