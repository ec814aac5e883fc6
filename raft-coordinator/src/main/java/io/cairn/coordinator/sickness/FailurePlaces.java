package io.cairn.coordinator.sickness;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads from a job's history on which agents its tasks have failed. The history is replicated, so
 * this evidence survives an election. This class has no side effects.
 */
public final class FailurePlaces {
  /** Older failures say nothing about an agent. */
  private static final long RECENT_MILLIS = 600_000;

  /** A job is cured when it has run this many times as long as it did before a failure. */
  private static final int TIMES_LONGER = 3;

  private FailurePlaces() {}

  private static boolean isOfStore(Failure group) {
    JobCause cause = group.cause();
    return cause == null
        ? WordedCauses.isOfStore(group.reason())
        : cause.code() == JobCause.Code.STORE_OUTAGE;
  }

  /** Returns the recent failures of the job that an agent may have caused. */
  public static List<Evidence.Failures> of(ClusterState state, JobState job) {
    List<Evidence.Failures> all = new ArrayList<>();
    for (Failure group : job.counters().history().groups()) {
      // A task that has only lost contact with another one has no stack trace.
      if (age(state, group.last()) > RECENT_MILLIS || group.trace().isEmpty() || isOfStore(group)) {
        continue;
      }
      List<String> places =
          group.recent().stream()
              .filter(one -> counts(state, job, one))
              .map(Failure.Occurrence::agent)
              .toList();
      int used = job.budget().counted();
      boolean lastChance = used > 0 && used >= job.policy().get(Setting.MAX_RESTARTS);
      all.add(
          new Evidence.Failures(
              job.id().value(), group.operator(), places, lastChance, isCured(state, job, group)));
    }
    return all;
  }

  /**
   * A failure is settled once its agent has been excluded or a user has readmitted it, or the job
   * has got other code.
   */
  private static boolean counts(ClusterState state, JobState job, Failure.Occurrence failure) {
    AgentState agent =
        AgentId.isOne(failure.agent()) ? state.agent(new AgentId(failure.agent())) : null;
    return agent != null
        && age(state, failure) <= RECENT_MILLIS
        && job.versions().of(failure.attempt()) == null
        && agent.exclusions().stream()
            .filter(
                one ->
                    one.job() == Exclusion.ALL_JOBS
                        || one.status() == Exclusion.Status.LIFTED
                        || one.job() == job.id().value())
            .noneMatch(
                one -> state.elapsedMillis() - one.sinceElapsedMillis() <= age(state, failure));
  }

  private static long age(ClusterState state, Failure.Occurrence failure) {
    return state.millisSince(failure.wallMillis(), failure.elapsedMillis());
  }

  /** The attempt directly after the failure must have completed checkpoints for long enough. */
  private static boolean isCured(ClusterState state, JobState job, Failure group) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (job.status() != JobStatus.RUNNING
        || newest == null
        || !job.attemptNumber().equals(group.last().attempt().next())) {
      return false;
    }
    Set<String> agents =
        group.recent().stream().map(Failure.Occurrence::agent).collect(Collectors.toSet());
    long ranMillis =
        state.millisSince(
                job.counters().statusSinceWallMillis(), job.counters().statusSinceElapsedMillis())
            - (state.elapsedMillis() - newest.requestedElapsedMillis());
    return ranMillis >= Judgement.PATIENCE_MILLIS + TIMES_LONGER * group.last().ranMillis()
        && Slots.of(job).stream().noneMatch(place -> agents.contains(place.agent().value()));
  }
}
