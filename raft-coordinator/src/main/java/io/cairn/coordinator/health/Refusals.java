package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.health.ReplicaComparison.Answer;
import io.cairn.coordinator.leader.RefusedAgents.Refusal;
import java.util.ArrayList;
import java.util.List;

/** Agents that are not there because they were refused. Pure. */
final class Refusals {
  private Refusals() {}

  /**
   * The same alarms; those of such agents say so, and who was never there has one too.
   *
   * @param now in milliseconds since 1970, by the clock of the log
   */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms, long now) {
    List<Alarm> explained = new ArrayList<>(alarms);
    for (Refusal refusal : Answer.rows(answers, "refusedAgents", Refusal.class)) {
      String id = refusal.agent();
      explained.removeIf(
          alarm -> alarm.kind() == AlarmKind.AGENT_LOST && alarm.subject().equals(id));
      // What helps is after the last colon.
      String why = refusal.why();
      int colon = why.lastIndexOf(": ");
      explained.add(
          Alarm.warning(AlarmKind.AGENT_LOST, id, "agent is refused")
              .because(colon < 0 ? why : why.substring(0, colon))
              .since(now - refusal.forMillis())
              .next(colon < 0 ? "look at its log" : why.substring(colon + 2)));
    }
    return explained;
  }
}
