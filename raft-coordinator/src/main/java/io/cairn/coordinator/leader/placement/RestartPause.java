package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes when a failed job may be restarted. The replicated state accounts only for the job's
 * configured restart delay. This class doubles that delay for each consecutive failure after the
 * first, up to the number of doublings that the policy allows. That way, an outage of one minute
 * does not use up all the restarts that the job is allowed. The leader does this rather than the
 * state machine, so that old logs replay unchanged.
 *
 * <p>The first restart after the loss of an agent has no delay, because the job was not at fault.
 * The exception is a job that would have to download a lot of state. It gives the agent a few
 * seconds to come back with its disk, as a restarted process usually does.
 */
public final class RestartPause {
  /**
   * A job waits for a lost agent if it would otherwise download this much from that agent's tasks.
   * At 100 MB/s, such a download takes about as long as the wait.
   */
  public static final long WORTH_WAITING_BYTES = 400_000_000;

  private RestartPause() {}

  /**
   * Returns the earliest time of the restart, in milliseconds by the clock in the replicated state.
   */
  public static long dueElapsedMillis(LeaderView view, JobState job) {
    long usual = dueElapsedMillis(job);
    AttemptState attempt = job.attempt();
    if (attempt == null || !followsLostAgent(view.state(), job)) {
      return usual;
    }
    AgentId awaited = worthWaitingFor(view, job, attempt);
    if (awaited == null) {
      return 0;
    }
    // An agent that was proved dead has not had its lease yet to come back in.
    long due = usual + (view.dead().contains(awaited) ? view.leaseMillis() : 0);
    return due < 0 ? Long.MAX_VALUE : due;
  }

  /** Returns the earliest time of the restart by the job's policy alone. */
  public static long dueElapsedMillis(JobState job) {
    long first = job.budget().notBeforeElapsedMillis();
    int further = Math.max(0, job.budget().failuresInRow() - 1);
    long doublings = Math.min(job.policy().get(Setting.RESTART_DOUBLINGS), further);
    long more = saturated(job.policy().get(Setting.RESTART_DELAY_MILLIS), (1L << doublings) - 1);
    long due = first + more;
    return due < 0 ? Long.MAX_VALUE : due;
  }

  /**
   * Returns whether the job waits for its first restart since its last completed checkpoint, and an
   * agent of its last attempt has been lost, started again or excluded.
   */
  public static boolean followsLostAgent(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (job.status() != JobStatus.RESTARTING
        || job.budget().failuresInRow() > 1
        || attempt == null) {
      return false;
    }
    for (Placement place : attempt.placement()) {
      AgentState agent = state.agent(place.agent());
      if (agent == null
          || agent.bars(job.id())
          || agent.status() == AgentStatus.LOST
          || !agent.incarnation().equals(place.incarnation())) {
        return true;
      }
    }
    return false;
  }

  /** Returns a lost agent that had a lot of state of which no other agent has a copy, or null. */
  private static @Nullable AgentId worthWaitingFor(
      LeaderView view, JobState job, AttemptState attempt) {
    NewestSnapshots snapshots = new NewestSnapshots(job);
    if (!snapshots.isLarge()) {
      return null;
    }
    Map<TaskKey, Long> missing = new HashMap<>();
    for (AgentState agent : view.available(job)) {
      view.copies(agent.id(), job.id())
          .forEach((task, copy) -> missing.merge(task, copy.missingBytes(), Math::min));
    }
    List<TaskKey> tasks = TaskKey.allOf(job.graphOf(attempt.number()));
    Map<AgentId, Long> toDownload = new HashMap<>();
    for (int task = 0; task < Math.min(tasks.size(), attempt.placement().size()); task++) {
      AgentState agent = view.state().agent(attempt.placement().get(task).agent());
      if (agent != null && agent.status() == AgentStatus.LOST && !agent.isDraining()) {
        long bytes = missing.getOrDefault(tasks.get(task), snapshots.bytes(tasks.get(task)));
        if (toDownload.merge(agent.id(), bytes, Long::sum) >= WORTH_WAITING_BYTES) {
          return agent.id();
        }
      }
    }
    return null;
  }

  private static long saturated(long delayMillis, long factor) {
    boolean overflows = factor > 0 && delayMillis > Long.MAX_VALUE / factor;
    return overflows ? Long.MAX_VALUE : delayMillis * factor;
  }
}
