package io.cairn.coordinator.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.health.ReplicaComparison.Answer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What coordinators have last said of their disks: one whose disk is full ends soon, and then
 * cannot say why. Thread-safe; a row for each member.
 */
final class LastDiskTroubles {
  private final Map<String, String> rows = new ConcurrentHashMap<>();

  /** Takes in what they say now. */
  void heard(List<Answer> answers) {
    for (Answer answer : answers) {
      JsonNode status = answer.status();
      if (status != null) {
        String why = status.path("diskTrouble").path("why").asText("");
        if (why.isEmpty()) {
          rows.remove(answer.member().id());
        } else {
          rows.put(answer.member().id(), why);
        }
      }
    }
  }

  /** The same alarms; those of who is silent since say so. */
  List<Alarm> explained(List<Answer> answers, List<Alarm> alarms) {
    return alarms.stream()
        .map(
            alarm -> {
              String why = rows.get(alarm.subject());
              boolean silent =
                  answers.stream()
                      .anyMatch(
                          answer ->
                              answer.status() == null
                                  && answer.member().id().equals(alarm.subject()));
              return why != null && silent && alarm.kind() == AlarmKind.COORDINATOR
                  ? alarm
                      .because("it could not write to its disk: " + why)
                      .next("make room there, start it again")
                  : alarm;
            })
        .toList();
  }
}
