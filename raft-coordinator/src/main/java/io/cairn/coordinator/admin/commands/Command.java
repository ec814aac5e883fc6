package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Problem;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A person's command that has come to the leader, which makes an event of it; see {@link
 * LeaderRoute}. A leader that is ready has applied all earlier ones, so its own state will do.
 */
public record Command(Call call, Body body, Term term, ReplicatedState replica) {
  /** The job that the path names. */
  JobState job() {
    return JobLookup.find(replica.state(), call.segment(1));
  }

  /** Logs the event, and answers what came of it. */
  CompletableFuture<Reply> propose(Event event) {
    return propose(event, "");
  }

  /** The same; the answer has the id that the event was given in this field. */
  CompletableFuture<Reply> propose(Event event, String idField) {
    return FormatGate.open(replica, event)
        .thenCompose(level -> replica.propose(term, List.of(event)))
        .thenApply(outcomes -> reply(outcomes.get(0), idField));
  }

  private static Reply reply(Outcome outcome, String idField) {
    if (outcome instanceof Outcome.Accepted accepted) {
      return Reply.ok(idField.isEmpty() ? Map.of() : Map.of(idField, accepted.id()));
    }
    if (!(outcome instanceof Outcome.Rejected rejected)) {
      return Reply.of(Problem.of(409, "ignored", outcome.reason()));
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
    return Reply.of(Problem.of(status, code, rejected.reason()));
  }
}
