package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.PoolInfo;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingDrain;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes the pools for the HTTP API. */
public final class PoolJson {
  private PoolJson() {}

  /** Returns the pools that an agent or a job names, sorted by name. */
  public static List<PoolInfo> of(ClusterState state) {
    Map<String, PoolInfo> pools = new TreeMap<>();
    Map<AgentId, Integer> taken = SlotShares.of(state).takenExcept(null);
    for (AgentState agent : state.agents().values()) {
      if (agent.status() == AgentStatus.REGISTERED) {
        pools
            .computeIfAbsent(agent.pool(), PoolJson::empty)
            .agents()
            .add(
                new PoolInfo.Agent(
                    agent.id().value(),
                    agent.slots(),
                    taken.getOrDefault(agent.id(), 0),
                    agent.mayHostMore() && !agent.isExcluded()));
      }
    }
    for (JobState job : state.jobs().values()) {
      if (!job.status().isEnded()) {
        pools.computeIfAbsent(job.pool(), PoolJson::empty).jobs().add(job(state, job));
      }
    }
    return List.copyOf(pools.values());
  }

  private static PoolInfo empty(String name) {
    return new PoolInfo(name, new ArrayList<>(), new ArrayList<>());
  }

  private static PoolInfo.Job job(ClusterState state, JobState job) {
    SortedMap<String, Integer> slots = new TreeMap<>();
    Slots.inUse(state, job).forEach(slot -> slots.merge(slot.agent().value(), 1, Integer::sum));
    List<JobChange> changes = JobChange.pending(state, job);
    return new PoolInfo.Job(
        job.id().value(),
        job.spec().name(),
        job.status().name(),
        job.attemptNumber().value(),
        slots,
        state.agents().entries().values().stream()
            .filter(agent -> agent.bars(job.id()))
            .map(agent -> agent.id().value())
            .toList(),
        changes.stream().anyMatch(PendingDrain.class::isInstance),
        obstacle(job, changes),
        job.policy().hasStandbys() || new NewestSnapshots(job).isLarge());
  }

  private static String obstacle(JobState job, List<JobChange> changes) {
    if (job.status() != JobStatus.RUNNING) {
      return "it is " + job.status();
    }
    if (job.spec().graph().beginsAgain()) {
      return "it takes no checkpoints, and would lose its state";
    }
    if (!changes.isEmpty() || job.draining()) {
      return "it is being upgraded, rescaled, moved or stopped";
    }
    // Its sources would stop for a cut that does not complete.
    if (job.budget().failuresInRow() > 0 && job.schedule().mode() == CheckpointSchedule.Mode.ON) {
      return "it has completed no checkpoint since it failed";
    }
    return "";
  }
}
