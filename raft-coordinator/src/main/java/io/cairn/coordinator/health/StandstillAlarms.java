package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.alarm.Severity;
import io.cairn.coordinator.health.ReplicaComparison.Answer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Jobs that have something to do and do nothing, as the leader says. Pure. */
public final class StandstillAlarms {
  private StandstillAlarms() {}

  /**
   * A job that has something to do, and does nothing; for the other coordinators.
   *
   * @param why begins with the name of the task that is the cause
   */
  public record StandstillJson(String job, long forMillis, String why) {}

  /**
   * Adds them to what is known of jobs. A job has one alarm, the worst: what is critical says more
   * than that nothing moves, and a warning says less. That no checkpoint completes says less too:
   * it names a task that waits, and not the one that it waits for.
   *
   * @param answers of all coordinators
   * @param alarms of the jobs
   * @param now in milliseconds since 1970, by the clock of the log
   */
  static List<Alarm> with(List<Answer> answers, List<Alarm> alarms, long now) {
    Set<String> worse = new HashSet<>();
    for (Alarm alarm : alarms) {
      if (alarm.severity() == Severity.CRITICAL && alarm.kind() != AlarmKind.NO_CHECKPOINT) {
        worse.addAll(alarm.subjects());
      }
    }
    Set<String> stand = new HashSet<>();
    List<Alarm> all = new ArrayList<>();
    for (StandstillJson still : Answer.rows(answers, "standstills", StandstillJson.class)) {
      String job = still.job();
      if (!worse.contains(job) && stand.add(job)) {
        all.add(
            Alarm.critical(AlarmKind.JOB_STANDS_STILL, job, "stands still")
                .because(still.why())
                .since(now - still.forMillis())
                .next("cairn job show " + job));
      }
    }
    alarms.stream()
        .filter(alarm -> alarm.count() > 1 || !stand.contains(alarm.subject()))
        .forEach(all::add);
    return all;
  }
}
