package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.JobId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the leader sees at one moment.
 *
 * @param state the replicated state
 * @param sinceBatchMillis monotonic time since the last batch was applied here, or since readiness
 * @param nowMillis a monotonic clock of this leader, for its own retries
 * @param agents every REGISTERED agent, as this leader hears it
 * @param leaseMillis how long an agent may be silent
 * @param graceMillis for how much longer this leader, being new, declares no agent lost
 * @param mayHandOver whether giving leadership away makes sense; not when this was tried lately
 * @param troubles of the uploads under way
 */
record LeaderView(
    ClusterState state,
    long sinceBatchMillis,
    long nowMillis,
    Map<AgentId, Seen> agents,
    long leaseMillis,
    long graceMillis,
    boolean mayHandOver,
    AgentTroubles troubles) {

  /**
   * One agent.
   *
   * @param connected whether it has a session
   * @param silentMillis since its last message or this leader's readiness, whichever is later
   * @param said by its last heartbeat
   */
  record Seen(boolean connected, long silentMillis, AgentLiveness.Said said) {
    static final Seen NEVER = new Seen(false, 0);

    Seen(boolean connected, long silentMillis) {
      this(connected, silentMillis, AgentLiveness.Said.NOTHING);
    }
  }

  LeaderView {
    agents = Map.copyOf(agents);
  }

  /** The cluster's elapsed time now, as far as the leader can tell. */
  long elapsedMillis() {
    return state.elapsedMillis() + sinceBatchMillis;
  }

  Seen seen(AgentState agent) {
    return agents.getOrDefault(agent.id(), Seen.NEVER);
  }

  /** Slots per agent that are taken, but for those of a job; those of stuck tasks are its too. */
  Map<AgentId, Integer> takenExcept(JobId job) {
    SortedMap<AgentId, Integer> taken = new TreeMap<>(Slots.usedExcept(state, job));
    agents.forEach(
        (agent, seen) -> {
          if (seen.said().stuckTasks() > 0) {
            taken.merge(agent, seen.said().stuckTasks(), Integer::sum);
          }
        });
    return taken;
  }

  /** Whether some agent says that it has a snapshot of the job. */
  boolean isKept(JobState job) {
    return agents.values().stream()
        .anyMatch(seen -> seen.said().kept().jobs().containsKey(job.id()));
  }

  /** Whether this agent says that it has the task's state as of the newest completed checkpoint. */
  boolean keeps(JobState job, AgentId agent, int task) {
    Seen seen = agents.getOrDefault(agent, Seen.NEVER);
    return seen.said().kept().has(job.id(), job.newestCompleted(), task);
  }

  /** The first of them that has it; null: none. */
  @Nullable AgentId keeper(JobState job, List<AgentState> among, int task) {
    for (AgentState agent : among) {
      if (keeps(job, agent.id(), task)) {
        return agent.id();
      }
    }
    return null;
  }

  /** Within its lease. */
  boolean isHeard(AgentState agent) {
    return seen(agent).silentMillis() < leaseMillis;
  }

  /** Within its lease, with a session, and not silent for so long that it is in doubt. */
  boolean isPresent(AgentState agent) {
    Seen seen = seen(agent);
    return seen.connected() && seen.silentMillis() <= leaseMillis / 2;
  }
}
