package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Raises alarms for jobs that have work but make no progress, according to the leader. This class
 * has no side effects.
 */
public final class StandstillAlarms {
  private StandstillAlarms() {}

  /**
   * Returns the given alarms plus the alarms for stalled jobs. Each job keeps only its most
   * informative alarm. An existing critical alarm wins over the stall, and the stall wins over a
   * warning.
   *
   * <p>There is one exception: the stall also wins over the critical alarm for missing checkpoints.
   * That alarm names only a task that is waiting, whereas the stall names the task that causes the
   * wait.
   *
   * @param answers the answers of all coordinators
   * @param alarms the alarms of the jobs so far
   * @param now the time in milliseconds since 1970, by the {@link LogClock}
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
    for (ReplicaInfo.Standstill still :
        Answer.rows(answers, ReplicaInfo.Observations::standstills)) {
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
