package io.cairn.coordinator.cluster;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Tells how long ago a job's status, a job's settings or the cluster's leader changed.
 *
 * <p>The ages do not use the wall clock, because setting a clock must not cause an alarm. They use
 * the cluster's <em>elapsed time</em>, a monotonic clock that the leader advances through the Raft
 * log. The replicated state has such timestamps only for checkpoints. For all other changes, each
 * coordinator notes the elapsed time at which it first saw them.
 *
 * @param elapsedMillis the cluster's current elapsed time
 * @param noted the elapsed time at which each change was first seen
 * @param sameCheckpointMillis returns how long ago this coordinator first saw a job's newest
 *     checkpoint. Unlike the cluster's elapsed time, this age keeps growing while there is no
 *     leader
 */
public record Ages(
    long elapsedMillis, Map<Object, Long> noted, ToLongFunction<JobState> sameCheckpointMillis) {
  /** The time that is assumed for changes from before this coordinator started. */
  private static final long LONG_AGO = 0;

  /**
   * Identifies one period during which a job has a status. If the job returns to the same status
   * later, that period has a different start time or belongs to a different execution attempt.
   */
  private record Status(JobId job, JobStatus status, Attempt attempt, long wallMillis) {
    static Status of(JobState job) {
      return new Status(
          job.id(), job.status(), job.attemptNumber(), job.counters().statusSinceWallMillis());
    }
  }

  private record Settings(long change) {}

  private record Leader(long number) {}

  /**
   * Returns the ages for a coordinator that has just started. Every job counts as having just
   * entered its status. All other changes count as having happened long ago.
   */
  public static Ages first(ClusterState state) {
    Map<Object, Long> noted = new HashMap<>();
    all(state).forEach((what, seen) -> noted.put(what, what instanceof Status ? seen : LONG_AGO));
    return new Ages(state.elapsedMillis(), noted, job -> 0);
  }

  /** Returns the ages for a later state, which was applied {@code sinceMillis} milliseconds ago. */
  public Ages at(ClusterState state, long sinceMillis) {
    Map<Object, Long> now = all(state);
    now.replaceAll(noted::getOrDefault);
    return new Ages(state.elapsedMillis() + sinceMillis, now, sameCheckpointMillis);
  }

  /** Returns all tracked changes in the state, as if they had just happened. */
  private static Map<Object, Long> all(ClusterState state) {
    long now = state.elapsedMillis();
    Map<Object, Long> all = new HashMap<>();
    state.jobs().values().forEach(job -> all.put(Status.of(job), now));
    state.settings().changes().values().forEach(c -> all.put(new Settings(c.number()), now));
    state.members().leaders().values().forEach(l -> all.put(new Leader(l.number()), now));
    return all;
  }

  /** Returns the milliseconds that have passed since the cluster's elapsed time had this value. */
  public long since(long elapsed) {
    return Math.max(0, elapsedMillis - elapsed);
  }

  /** Returns for how long the job has had its status. */
  public long ofStatus(JobState job) {
    return since(noted.getOrDefault(Status.of(job), elapsedMillis));
  }

  /** Returns how long ago the settings were changed. */
  public long of(SettingsChange change) {
    return since(noted.getOrDefault(new Settings(change.number()), elapsedMillis));
  }

  /** Returns how many leaders have started within the last {@code millis} milliseconds. */
  public int leadersWithin(long millis, ClusterState state) {
    int count = 0;
    for (LeaderChange leader : state.members().leaders().descendingValues()) {
      if (since(noted.getOrDefault(new Leader(leader.number()), elapsedMillis)) > millis) {
        break;
      }
      count++;
    }
    return count;
  }
}
