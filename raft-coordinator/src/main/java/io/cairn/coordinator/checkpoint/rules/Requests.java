package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Outcome;
import java.util.function.Supplier;

/**
 * Deduplicates the requests of users. Each request has an id, and a repeated request gets the
 * outcome of the first.
 */
public final class Requests {
  private Requests() {}

  static Verdict once(ClusterState state, String kind, String requestId, Supplier<Verdict> rule) {
    if (requestId.isEmpty()) {
      return Verdict.invalid(state, "the request id is empty");
    }
    String key = kind + ":" + requestId;
    Outcome known = state.requests().answerOf(key);
    if (known != null) {
      return new Verdict(state, known);
    }
    Verdict verdict = rule.get();
    ClusterState next = verdict.next();
    return new Verdict(
        next.withRequests(next.requests().plus(key, verdict.outcome())), verdict.outcome());
  }
}
