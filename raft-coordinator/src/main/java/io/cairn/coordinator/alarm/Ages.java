package io.cairn.coordinator.alarm;

import io.cairn.coordinator.checkpoint.member.LeaderChange;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.SettingsChange;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * How long ago things became as they are, by no clock on a wall: people set those, and no alarm
 * should come from that. The log knows the elapsed time of each checkpoint; of statuses, settings
 * and leaders it has only a wall clock, so each coordinator notes when it first saw them.
 *
 * @param elapsedMillis the cluster's elapsed time now
 * @param noted the elapsed time at which each thing was first seen
 * @param sameCheckpointMillis for how long this coordinator has seen a job with the checkpoint that
 *     is its newest. The cluster's time stands still between two leaders; this does not
 */
public record Ages(
    long elapsedMillis, Map<Object, Long> noted, ToLongFunction<JobState> sameCheckpointMillis) {
  /** Before any coordinator's memory. */
  private static final long LONG_AGO = 0;

  /** The same status again is of another attempt, or began at another time. */
  private record Status(JobId job, JobStatus status, Attempt attempt, long wallMillis) {
    static Status of(JobState job) {
      return new Status(
          job.id(), job.status(), job.attemptNumber(), job.counters().statusSinceWallMillis());
    }
  }

  private record Settings(long change) {}

  private record Leader(long number) {}

  /** Of a coordinator that has only begun to look: a status may be young, the rest is old. */
  public static Ages first(ClusterState state) {
    Map<Object, Long> noted = new HashMap<>();
    all(state).forEach((what, seen) -> noted.put(what, what instanceof Status ? seen : LONG_AGO));
    return new Ages(state.elapsedMillis(), noted, job -> 0);
  }

  /** So long after this state, a later one, was applied. */
  public Ages at(ClusterState state, long sinceMillis) {
    Map<Object, Long> now = all(state);
    now.replaceAll(noted::getOrDefault);
    return new Ages(state.elapsedMillis() + sinceMillis, now, sameCheckpointMillis);
  }

  /** All that has a beginning, as if that were this state. */
  private static Map<Object, Long> all(ClusterState state) {
    long now = state.elapsedMillis();
    Map<Object, Long> all = new HashMap<>();
    state.jobs().values().forEach(job -> all.put(Status.of(job), now));
    state.settings().changes().values().forEach(c -> all.put(new Settings(c.number()), now));
    state.members().leaders().values().forEach(l -> all.put(new Leader(l.number()), now));
    return all;
  }

  /** Milliseconds since this elapsed time of the cluster. */
  long since(long elapsed) {
    return Math.max(0, elapsedMillis - elapsed);
  }

  /** For how long the job has had its status. */
  long ofStatus(JobState job) {
    return since(noted.getOrDefault(Status.of(job), elapsedMillis));
  }

  /** How long ago somebody changed these settings. */
  long of(SettingsChange change) {
    return since(noted.getOrDefault(new Settings(change.number()), elapsedMillis));
  }

  /** How many have begun to lead in the last so many milliseconds. */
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
