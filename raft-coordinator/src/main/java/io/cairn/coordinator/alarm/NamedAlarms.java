package io.cairn.coordinator.alarm;

import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts the names of Flink's operators into the alarms about jobs. This class has no side effects.
 */
final class NamedAlarms {
  private NamedAlarms() {}

  /** Translates alarms that have one subject each. */
  static List<Alarm> of(ClusterState state, List<Alarm> alarms) {
    Map<String, JobState> jobs = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      jobs.merge(job.spec().name(), job, (old, next) -> old.status().isEnded() ? next : old);
    }
    return alarms.stream().map(alarm -> named(jobs.get(alarm.subject()), alarm)).toList();
  }

  private static Alarm named(@Nullable JobState job, Alarm alarm) {
    return job == null
        ? alarm
        : new Alarm(
            alarm.severity(),
            alarm.kind(),
            alarm.subjects(),
            alarm.count(),
            ShownNames.in(job, alarm.what()),
            ShownNames.in(job, alarm.why()),
            ShownNames.in(job, alarm.detail()),
            alarm.since(),
            ShownNames.in(job, alarm.next()));
  }
}
