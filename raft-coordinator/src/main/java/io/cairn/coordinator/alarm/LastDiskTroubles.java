package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.http.Failures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the disk problem that each coordinator reported last. A coordinator whose disk has
 * failed soon halts, and can then no longer say why. This class is thread-safe.
 */
final class LastDiskTroubles {
  private final Map<String, String> rows = new ConcurrentHashMap<>();

  /** Records the disk problems in the newest answers. */
  void heard(List<Answer> answers) {
    for (Answer answer : answers) {
      ReplicaInfo status = answer.status();
      if (status != null) {
        ReplicaInfo.Trouble trouble = status.observations().diskTrouble();
        if (trouble == null) {
          rows.remove(answer.member().id());
        } else {
          rows.put(answer.member().id(), trouble.why());
        }
      }
    }
  }

  /**
   * Returns the alarms with better causes. If an unreachable coordinator reported a disk problem in
   * its last answer, that problem becomes the cause of its alarm. The advice also covers a
   * coordinator that hangs. It may have recovered and then frozen between two health checks.
   */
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
                                  && !answer.failure().startsWith(Failures.DISK_FULL)
                                  && answer.member().id().equals(alarm.subject()));
              return why != null && silent && alarm.kind() == AlarmKind.COORDINATOR
                  ? alarm
                      .because("at its last answer it could not write to its disk: " + why)
                      .next(SupervisorAdvice.MAKE_ROOM + "; " + SupervisorAdvice.RESTART)
                  : alarm;
            })
        .toList();
  }
}
