package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Which slots are taken: those of live attempts. Derived from the state; O(tasks placed). */
public final class Slots {
  private Slots() {}

  /** Taken slots per agent; agents without any are absent. */
  public static SortedMap<AgentId, Integer> used(ClusterState state) {
    return count(state, null);
  }

  /** Taken slots per agent, without those of one job. */
  public static SortedMap<AgentId, Integer> usedExcept(ClusterState state, JobId except) {
    return count(state, except);
  }

  /** Why so many tasks of the job cannot be placed now, and what to do; null when they can. */
  public static @Nullable String lack(ClusterState state, JobState job, int tasks) {
    long free = free(state, usedExcept(state, job.id()));
    return tasks <= free
        ? null
        : tasks + " slots are needed, " + free + " are there for it; start another agent first";
  }

  /** Of the agents that may get tasks, beside those that are used. */
  public static long free(ClusterState state, SortedMap<AgentId, Integer> used) {
    long free = 0;
    for (AgentState agent : state.agents().values()) {
      if (agent.mayHostMore()) {
        free += Math.max(0, agent.slots() - used.getOrDefault(agent.id(), 0));
      }
    }
    return free;
  }

  private static SortedMap<AgentId, Integer> count(ClusterState state, @Nullable JobId except) {
    SortedMap<AgentId, Integer> used = new TreeMap<>();
    for (JobState job : state.jobs().values()) {
      if (!job.id().equals(except)) {
        for (Placement place : of(job)) {
          if (!place.equals(Placement.NOWHERE)) {
            used.merge(place.agent(), 1, Integer::sum);
          }
        }
      }
    }
    return used;
  }

  /**
   * Where the tasks of a job are that run or are being deployed, in task order; {@link
   * Placement#NOWHERE} for the others. Empty when there are none.
   */
  public static List<Placement> of(JobState job) {
    return of(job.spec().graph(), job.attempt());
  }

  /** How many tasks of a job have said that they run, and still do. */
  public static int running(JobState job) {
    return job.attempt() == null || of(job).isEmpty() ? 0 : job.attempt().running();
  }

  /** As {@link #of(JobState)}, of a job with this graph and newest attempt. */
  public static List<Placement> of(JobGraph graph, @Nullable AttemptState attempt) {
    if (attempt == null || attempt.status().isLive()) {
      return attempt == null ? List.of() : attempt.placement();
    }
    if (!attempt.isPartlyDown()) {
      return List.of();
    }
    FailoverRegions parts = new FailoverRegions(graph);
    List<Placement> places = new ArrayList<>();
    for (Placement place : attempt.placement()) {
      boolean down = attempt.parts().isDown(parts.of(places.size()));
      places.add(down ? Placement.NOWHERE : place);
    }
    return places;
  }
}
