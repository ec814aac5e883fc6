package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.replication.CommandRejectedException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.process.Futures;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.AgentReport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the agents' reports to the Raft log. A report is a message in which an agent sends task
 * statuses, checkpoint acks and sink commits. Once a report has been applied, this class confirms
 * it to the agent.
 *
 * <p>A report waits if the log cannot accept it yet. If it is unknown whether a report was logged,
 * the session is ended. The agent then reconnects and sends all unconfirmed reports again. Only the
 * single thread that runs all sessions may use this class.
 */
final class Reports {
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

  /** Proposes the waiting reports in their order of arrival, until the log accepts no more. */
  void retry() {
    Term term = sessions.leading();
    while (term != null && !waiting.isEmpty()) {
      Waiting head = waiting.remove();
      if (!sessions.isHere(head.agent)) {
        head.agent.share().settled(head.bytes);
        continue;
      }
      CompletableFuture<List<Outcome>> answer = replicated.propose(term, head.events);
      if (answer.isCompletedExceptionally() && isRejected(answer.handle((o, e) -> e).join())) {
        waiting.addFirst(head);
        return;
      }
      var unused =
          answer.whenComplete((outcomes, error) -> owner.execute(() -> ended(head, error)));
    }
  }

  /**
   * Drops the waiting reports, because the leadership has ended and all agents were disconnected.
   */
  void clear() {
    waiting.forEach(report -> report.agent.share().settled(report.bytes));
    waiting.clear();
  }

  private void ended(Waiting report, @Nullable Throwable error) {
    if (error != null && isRejected(error) && sessions.leading() != null) {
      waiting.addFirst(report); // the log was full, so the report was certainly not logged
      return; // the report is retried after the next commit, or by the periodic sweep
    }
    report.agent.share().settled(report.bytes);
    if (sessions.isHere(report.agent)) {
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
