package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import java.util.function.Supplier;

/**
 * Deduplicates the requests of users. Each request has an id, and a repeated request gets the
 * outcome of the first.
 */
public final class Requests {
  public static final String RESCALE = "rescale";

  public static final String SUBMIT = "submit";
  public static final String RESTORE = "restore";
  public static final String RESTART = "restart";

  private Requests() {}

  /** Returns whether the state remembers a submission with this id. */
  public static boolean isSubmissionAnswered(ClusterState state, String requestId) {
    return state.requests().answerOf(key(SUBMIT, requestId)) != null;
  }

  /** Returns whether the state remembers a request to restore a job with this id. */
  public static boolean isRestoreAnswered(ClusterState state, String requestId) {
    return state.requests().answerOf(key(RESTORE, requestId)) != null;
  }

  /** Returns whether the state remembers a request to rescale with this id. */
  public static boolean isRescaleAnswered(ClusterState state, String requestId) {
    return state.requests().answerOf(key(RESCALE, requestId)) != null;
  }

  /** Returns whether the state remembers a request to restart a job with this id. */
  public static boolean isRestartAnswered(ClusterState state, String requestId) {
    return state.requests().answerOf(key(RESTART, requestId)) != null;
  }

  private static String key(String kind, String requestId) {
    return kind + ":" + requestId;
  }

  public static Verdict once(
      ClusterState state, String kind, String requestId, Supplier<Verdict> rule) {
    if (requestId.isEmpty()) {
      return Verdict.invalid(state, "the request id is empty");
    }
    String key = key(kind, requestId);
    Outcome known = state.requests().answerOf(key);
    if (known != null) {
      return new Verdict(state, known);
    }
    Verdict verdict = rule.get();
    ClusterState next = verdict.next();
    return new Verdict(
        next.withRequests(next.requests().plus(key, verdict.outcome(), next.limits().requests())),
        verdict.outcome());
  }
}
