package io.cairn.coordinator.alarm;

import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.agents.ExclusionRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.JobId;
import java.util.Optional;

/** Raises the alarms about excluded agents. This class has no side effects. */
final class ExclusionAlarms {
  /** An eviction follows its exclusion within this time, unless something prevents it. */
  private static final long EVICTION_MILLIS = 5_000;

  private ExclusionAlarms() {}

  /** Returns the alarm, which also says why a job has not left the agent. */
  static Alarm of(ClusterState state, Ages ages, AgentState agent, Exclusion exclusion) {
    String id = agent.id().value();
    JobState only =
        exclusion.job() == Exclusion.ALL_JOBS ? null : state.job(new JobId(exclusion.job()));
    String what = only == null ? "is excluded" : "is excluded for " + only.spec().name();
    String why = exclusion.evidence();
    String next = "mend the machine; it returns by itself, or by 'cairn agent readmit " + id + "'";
    Optional<JobState> staying =
        state.jobs().entries().values().stream()
            .filter(
                job ->
                    exclusion.bars(job.id())
                        && Slots.of(job).stream()
                            .anyMatch(place -> place.agent().equals(agent.id())))
            .findFirst();
    if (staying.isPresent() && ages.since(exclusion.sinceElapsedMillis()) > EVICTION_MILLIS) {
      String name = staying.get().spec().name();
      String obstacle = ExclusionRules.whyNotToRestart(staying.get());
      what += ", but still runs " + name;
      why += obstacle == null ? "" : "; " + name + " is not restarted, because " + obstacle;
      next =
          obstacle == null
              ? "mend the machine, or add agents, so that the job fits elsewhere"
              : "mend the machine, or 'cairn job restart " + name + "'";
    }
    return Alarm.warning(AlarmKind.AGENT_SICK, id, what)
        .becauseAtLength(why)
        .since(exclusion.sinceWallMillis())
        .next(next);
  }
}
