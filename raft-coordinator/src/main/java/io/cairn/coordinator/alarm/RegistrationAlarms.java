package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import java.util.ArrayList;
import java.util.List;

/** Raises alarms for agents whose registration was refused. This class has no side effects. */
final class RegistrationAlarms {
  private RegistrationAlarms() {}

  /**
   * Returns the given alarms plus one alarm for each refused agent, even if that agent was never
   * registered. The new alarm replaces any alarm that says the agent is lost.
   *
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
   */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms, long now) {
    List<Alarm> explained = new ArrayList<>(alarms);
    for (ReplicaInfo.RefusedAgent refusal :
        Answer.rows(answers, ReplicaInfo.Observations::refusedAgents)) {
      String id = refusal.agent();
      explained.removeIf(
          alarm -> alarm.kind() == AlarmKind.AGENT_LOST && alarm.subject().equals(id));
      // The text of a refusal gives the cause, then a colon, and then the remedy.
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
