package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Outcome;
import io.cairn.coordinator.checkpoint.value.Text;

/**
 * The result of applying one event to the replicated state. It holds the next state and the event's
 * outcome.
 */
public record Verdict(ClusterState next, Outcome outcome) {
  public static Verdict accepted(ClusterState next) {
    return new Verdict(next, Outcome.Accepted.WITHOUT_ID);
  }

  public static Verdict accepted(ClusterState next, long allocated) {
    return new Verdict(next, new Outcome.Accepted(allocated));
  }

  static Verdict ignored(ClusterState same, String reason) {
    return new Verdict(same, new Outcome.Ignored(reason));
  }

  static Verdict rejected(ClusterState same, Outcome.Code code, String reason) {
    return new Verdict(same, new Outcome.Rejected(code, Text.reason(reason)));
  }

  static Verdict invalid(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.INVALID, reason);
  }

  static Verdict notFound(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.NOT_FOUND, reason);
  }

  static Verdict conflict(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.CONFLICT, reason);
  }
}
