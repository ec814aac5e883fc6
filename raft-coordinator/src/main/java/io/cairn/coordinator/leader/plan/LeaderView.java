package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.agents.KeptSnapshots;
import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of everything that the leader's decisions depend on.
 *
 * @param state the replicated state
 * @param sinceBatchMillis the monotonic time since this coordinator last applied a log entry, or
 *     since it became the leader if that is later
 * @param nowMillis this leader's monotonic clock, which times its retries
 * @param agents the status of this leader's contact with each REGISTERED agent
 * @param dead the agents whose processes are known to have ended, whether declared lost or not
 * @param cutOff the attempts on lost agents whose sinks have no fencing and are not yet paused
 * @param leaseMillis how long an agent may stay silent before it is declared lost
 * @param graceMillis the remaining grace period, during which a new leader declares no agent lost
 * @param mayHandOver whether the leadership may be transferred; false if that was tried recently
 * @param troubles the upload errors, kills and counters of tasks that agents report
 * @param preparations the standbys, and the moves that are being prepared
 * @param diagnosis the judgement of the agents' health
 */
public record LeaderView(
    ClusterState state,
    long sinceBatchMillis,
    long nowMillis,
    Map<AgentId, Seen> agents,
    Set<AgentId> dead,
    List<UnfencedAttempt> cutOff,
    long leaseMillis,
    long graceMillis,
    boolean mayHandOver,
    AgentTroubles troubles,
    Preparations preparations,
    Diagnosis diagnosis) {

  /**
   * The leader's contact with one agent.
   *
   * @param connected whether it has a session
   * @param silentMillis the time since its last message, or since this leader became ready if that
   *     is later
   * @param heartbeat the status from its last heartbeat, or null if it has sent none
   * @param unfenced its attempts whose sinks have no fencing and may still write
   */
  public record Seen(
      boolean connected,
      long silentMillis,
      AgentLiveness.@Nullable Reported heartbeat,
      List<UnfencedAttempt> unfenced) {
    private static final AgentLiveness.Reported NOTHING =
        new AgentLiveness.Reported(0, false, KeptSnapshots.NONE);

    static final Seen NEVER = new Seen(false, 0);

    public Seen(boolean connected, long silentMillis) {
      this(connected, silentMillis, null);
    }

    public Seen(boolean connected, long silentMillis, AgentLiveness.@Nullable Reported heartbeat) {
      this(connected, silentMillis, heartbeat, List.of());
    }

    /** Returns the status from the last heartbeat, or an empty status if there was none. */
    public AgentLiveness.Reported reported() {
      return heartbeat == null ? NOTHING : heartbeat;
    }
  }

  public LeaderView {
    agents = Map.copyOf(agents);
    dead = Set.copyOf(dead);
    cutOff = List.copyOf(cutOff);
  }

  public LeaderView with(Preparations prepared) {
    return with(prepared, diagnosis);
  }

  public LeaderView with(Diagnosis judged) {
    return with(preparations, judged);
  }

  private LeaderView with(Preparations prepared, Diagnosis judged) {
    return new LeaderView(
        state,
        sinceBatchMillis,
        nowMillis,
        agents,
        dead,
        cutOff,
        leaseMillis,
        graceMillis,
        mayHandOver,
        troubles,
        prepared,
        judged);
  }

  /**
   * Returns the leader's estimate of the cluster's current elapsed time. That is the clock in the
   * replicated state, plus the time since a log entry last advanced that clock.
   */
  public long elapsedMillis() {
    return state.elapsedMillis() + sinceBatchMillis;
  }

  public Seen seen(AgentState agent) {
    return agents.getOrDefault(agent.id(), Seen.NEVER);
  }

  /** Returns the signs of the agent's health, from its last heartbeat. */
  public AgentSigns signs(AgentState agent) {
    return seen(agent).reported().signs();
  }

  /**
   * Returns the number of slots per agent that other jobs than the given one use or keep. A slot
   * also counts as occupied if the user code of a stopped task is stuck in it, even if that task
   * belongs to the given job.
   */
  public Map<AgentId, Integer> takenExcept(JobId job) {
    SortedMap<AgentId, Integer> taken = SlotShares.of(state).takenExcept(job);
    agents.forEach(
        (agent, seen) -> {
          if (seen.reported().stuckTasks() > 0) {
            taken.merge(agent, seen.reported().stuckTasks(), Integer::sum);
          }
        });
    return taken;
  }

  /** Returns whether an agent has tasks that could write beside the job's next. */
  public boolean hasUnfencedPredecessor(JobState job) {
    return Stream.concat(
            cutOff.stream(), agents.values().stream().flatMap(seen -> seen.unfenced().stream()))
        .anyMatch(tasks -> tasks.precedes(job));
  }

  /** Returns whether any agent reports a local snapshot of the job. */
  public boolean isKept(JobState job) {
    return agents.values().stream()
        .anyMatch(seen -> seen.reported().kept().jobs().containsKey(job.id()));
  }

  /**
   * Returns whether this agent reports a local copy of the task's state from the newest completed
   * checkpoint.
   */
  public boolean keeps(JobState job, AgentId agent, int task) {
    Seen seen = agents.getOrDefault(agent, Seen.NEVER);
    return seen.reported().kept().tasks(job.id(), job.newestCompleted()).contains(task);
  }

  /** Returns an agent's copies of the job's snapshots. */
  public Map<TaskKey, TaskCopy> copies(AgentId agent, JobId job) {
    return agents.getOrDefault(agent, Seen.NEVER).reported().copiesOf(job);
  }

  /** Returns the id of the job's upgrade whose jars an agent has fetched, or 0. */
  public long fetched(AgentId agent, JobId job) {
    return agents.getOrDefault(agent, Seen.NEVER).reported().fetched().getOrDefault(job, 0L);
  }

  /** Returns whether every REGISTERED agent has a session and has sent a heartbeat. */
  public boolean hasHeardAll() {
    return agents.values().stream().allMatch(seen -> seen.connected() && seen.heartbeat() != null);
  }

  /** Returns the agents of the job's pool that are present and may get new tasks. */
  public List<AgentState> available(JobState job) {
    List<AgentState> available = new ArrayList<>();
    for (AgentState agent : state.agents().values()) {
      if (agent.mayHostMore() && agent.serves(job) && isPresent(agent)) {
        available.add(agent);
      }
    }
    return available;
  }

  /** Returns whether the agent has sent a message within its lease. */
  public boolean isHeard(AgentState agent) {
    return seen(agent).silentMillis() < leaseMillis;
  }

  /** Returns whether the agent has a session and has sent a message within half its lease. */
  public boolean isPresent(AgentState agent) {
    Seen seen = seen(agent);
    return seen.connected() && seen.silentMillis() <= leaseMillis / 2;
  }
}
