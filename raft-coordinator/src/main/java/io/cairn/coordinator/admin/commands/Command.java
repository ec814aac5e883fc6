package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * A user's command that has reached the leader through {@link LeaderRoute}. The leader turns the
 * command into an event, and proposes that event to the Raft log. The leader accepts commands only
 * after it has applied all entries of earlier terms, so a command can rely on the leader's local
 * state.
 */
public record Command(Call call, Body body, Term term, ReplicatedState replica) {
  /** Returns the job that the request refers to in its path. */
  JobState job() {
    return JobLookup.find(replica.state(), call.segment(1));
  }

  /** Proposes the event, and returns its outcome as a reply. */
  CompletableFuture<Reply> propose(Event event) {
    return propose(event, id -> new Accepted(0));
  }

  /** Proposes an event that begins an operation, and names that operation in the reply. */
  CompletableFuture<Reply> begin(Event event) {
    return propose(event, id -> new Accepted(operation()));
  }

  /** Returns the operation that this command has begun, or 0. Its event must have been applied. */
  long operation() {
    return replica.state().operations().idOf(body.requestId());
  }

  /**
   * Proposes the event. The state machine allocates an id for it, such as that of a new job. {@code
   * answer} builds the reply from this id.
   */
  CompletableFuture<Reply> propose(Event event, LongFunction<Record> answer) {
    return outcomeOf(event).thenApply(outcome -> reply(outcome, answer));
  }

  /** Proposes the event, and returns its outcome. */
  CompletableFuture<Outcome> outcomeOf(Event event) {
    return FormatGate.open(replica, event)
        .thenCompose(level -> replica.propose(term, signed(event)))
        .thenApply(outcomes -> outcomes.get(0));
  }

  /** Adds the user for the timeline, if the event itself may lack that. */
  private List<Event> signed(Event event) {
    boolean anonymous =
        event instanceof JobEvent.SubmitJob
            || event instanceof JobEvent.RestoreJob
            || event instanceof JobEvent.StopJob
            || event instanceof CheckpointEvent.CheckpointsDeleted
            || event instanceof CheckpointEvent.CheckpointRequest;
    if (!anonymous || !replica.state().hasLevel(RuleLevel.TIMELINE)) {
      return List.of(event);
    }
    return List.of(
        event,
        new TimelineEvent.RequestedBy(
            Text.cut(body.sender(call.caller().who()), Text.MAX_NAME_LENGTH)));
  }

  /** Translates the outcome of an event into a reply. */
  static Reply reply(Outcome outcome, LongFunction<Record> answer) {
    if (outcome instanceof Outcome.Accepted accepted) {
      return Reply.ok(answer.apply(accepted.id()));
    }
    if (!(outcome instanceof Outcome.Rejected rejected)) {
      return Reply.of(Problems.of(409, "ignored", outcome.reason()));
    }
    int status =
        switch (rejected.code()) {
          case INVALID -> 400;
          case NOT_FOUND -> 404;
          case CONFLICT, STALE, FENCED -> 409;
          case LIMIT -> 429;
          case NOT_BOOTSTRAPPED -> 503;
        };
    String code = rejected.code().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return Reply.of(Problems.of(status, code, rejected.reason()));
  }
}
