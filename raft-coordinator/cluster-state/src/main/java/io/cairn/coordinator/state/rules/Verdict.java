package io.cairn.coordinator.state.rules;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.Text;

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

  public static Verdict ignored(ClusterState same, String reason) {
    return new Verdict(same, new Outcome.Ignored(reason));
  }

  public static Verdict rejected(ClusterState same, Outcome.Code code, String reason) {
    return new Verdict(same, new Outcome.Rejected(code, Text.reason(reason)));
  }

  public static Verdict invalid(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.INVALID, reason);
  }

  public static Verdict notFound(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.NOT_FOUND, reason);
  }

  public static Verdict conflict(ClusterState same, String reason) {
    return rejected(same, Outcome.Code.CONFLICT, reason);
  }
}
