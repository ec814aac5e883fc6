package io.cairn.coordinator.leader.plan;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.value.AgentId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The preparation of a drain, a rescale or an upgrade. The job keeps running and checkpointing
 * while the <i>targets</i> copy the state that they will need. The targets are the agents that will
 * run the job's tasks afterwards. Only then are the sources stopped for the RELOCATION, RESCALE or
 * UPGRADE checkpoint, so the pause does not depend on the size of the state. This class is
 * immutable, and exists only in the leader's memory. A new leader starts a new preparation, which
 * finds the copies already made.
 *
 * <p>The copying proceeds in rounds. Each round ends when all targets have copied one checkpoint,
 * which is the round's <i>goal</i>. If that checkpoint is recent, little has changed since, and the
 * job is ready to move. Otherwise the next round follows, with a new checkpoint. The job also moves
 * when the rounds are used up, or when the copying makes no progress. A target that cannot copy
 * therefore delays a move, but never prevents it.
 *
 * @param graph the graph that the job will have
 * @param placement the agent that each task of that graph will have
 * @param copies for each agent, the present tasks whose snapshots it must copy
 * @param ready whether the preparation is over
 */
public record Move(
    JobGraph graph,
    List<Placement> placement,
    Map<AgentId, Set<TaskKey>> copies,
    Round round,
    boolean ready) {

  /** A checkpoint that began at most this long ago is recent enough to move from. */
  public static final long RECENT_MILLIS = 2_000;

  /**
   * The maximum number of rounds. Each is shorter than the one before, unless the state changes
   * fast.
   */
  public static final int MAX_ROUNDS = 4;

  /** How long the copying may make no progress. Even a slow store delivers a file in this time. */
  public static final long STALLED_MILLIS = 60_000;

  private static final long UNKNOWN = -1;

  /**
   * One round of copying. Times are by the clock in the replicated state.
   *
   * @param number the round's number, from 1
   * @param goal the checkpoint that the targets must reach
   * @param goalMillis when that checkpoint began, or {@link #UNKNOWN} until it has completed
   * @param leastMissingBytes the lowest amount that was ever left to copy in this round
   * @param progressMillis when the round last made progress
   */
  public record Round(
      int number, CheckpointId goal, long goalMillis, long leastMissingBytes, long progressMillis) {
    public static Round towards(int number, CheckpointId goal, long nowMillis) {
      return new Round(number, goal, UNKNOWN, Long.MAX_VALUE, nowMillis);
    }
  }

  /** Returns the change for which a running job is to be moved, or null if there is none. */
  public static @Nullable JobChange wanted(ClusterState state, JobState job) {
    return job.status() == JobStatus.RUNNING ? JobChange.nextMove(state, job) : null;
  }

  /**
   * Returns whether a move of this job must be prepared. A job with little state moves at once,
   * unless the agents must fetch the jars for an upgrade. A job whose sources have been stopped
   * already moves at once too.
   */
  public static boolean needsPreparation(ClusterState state, JobState job) {
    JobChange change = wanted(state, job);
    return change != null
        && state.members().format() >= SinceLevel.STANDBY_COPIES
        && JobChange.pending(state, job).stream()
            .allMatch(each -> each.phase() == JobChange.Phase.REQUESTED)
        && (change instanceof PendingUpgrade || new NewestSnapshots(job).isLarge());
  }

  /** Returns the agents that will run the job's tasks. */
  public Set<AgentId> targets() {
    Set<AgentId> targets = new LinkedHashSet<>();
    placement.forEach(place -> targets.add(place.agent()));
    return targets;
  }

  /** Returns whether the job still wants this graph, and every target can still take its tasks. */
  public boolean isPossible(LeaderView view, JobChange change) {
    if (!graph.equals(change.targetGraph())) {
      return false;
    }
    Map<AgentId, Integer> taken = view.takenExcept(change.job().id());
    for (Placement slot : Slots.taken(Slots.chains(view.state(), graph), placement)) {
      AgentState agent = view.state().agent(slot.agent());
      if (agent == null
          || !agent.serves(change.job())
          || !agent.isRegisteredAs(slot.incarnation())
          || taken.merge(slot.agent(), 1, Integer::sum) > agent.slots()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the present round waits for a checkpoint that has not been requested yet. */
  public boolean wantsCheckpoint(JobState job) {
    return !ready && job.lastCheckpoint().compareTo(round.goal()) < 0;
  }

  /** Returns the preparation as it stands after the agents' latest reports. */
  public Move advanced(LeaderView view, JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    long now = view.elapsedMillis();
    if (ready || newest == null) {
      return this;
    }
    Round at = round;
    if (at.goalMillis() == UNKNOWN && newest.id().compareTo(at.goal()) >= 0) {
      at =
          new Round(at.number(), newest.id(), newest.requestedElapsedMillis(), Long.MAX_VALUE, now);
    }
    if (at.goalMillis() == UNKNOWN) {
      // The checkpoint has a timeout of its own, so the time until the checkpoint completes does
      // not count as a stall.
      CheckpointState goal = job.checkpoint(at.goal());
      if (goal != null && goal.status().isUnfinished()) {
        at = Round.towards(at.number(), at.goal(), now);
      }
    } else {
      long missing = missingBytes(view, job, at.goal());
      if (missing == 0) {
        return afterRound(at, job, now);
      }
      if (missing < at.leastMissingBytes()) {
        at = new Round(at.number(), at.goal(), at.goalMillis(), missing, now);
      }
    }
    return new Move(graph, placement, copies, at, now - at.progressMillis() >= STALLED_MILLIS);
  }

  private Move afterRound(Round ended, JobState job, long now) {
    if (now - ended.goalMillis() <= RECENT_MILLIS
        || ended.number() >= MAX_ROUNDS
        || job.schedule().mode() != CheckpointSchedule.Mode.ON) {
      return new Move(graph, placement, copies, ended, true);
    }
    CheckpointId next = job.lastCheckpoint().next();
    return new Move(graph, placement, copies, Round.towards(ended.number() + 1, next, now), false);
  }

  /** Returns how much the targets must still download to reach a checkpoint. */
  public long missingBytes(LeaderView view, JobState job, CheckpointId goal) {
    NewestSnapshots snapshots = new NewestSnapshots(job);
    long missing = 0;
    for (Map.Entry<AgentId, Set<TaskKey>> target : copies.entrySet()) {
      Map<TaskKey, TaskCopy> reported = view.copies(target.getKey(), job.id());
      for (TaskKey task : target.getValue()) {
        TaskCopy copy = reported.get(task);
        if (snapshots.toCopy(task) == null) {
          continue;
        }
        if (copy == null) {
          missing += snapshots.bytes(task);
        } else if (copy.checkpoint().compareTo(goal) < 0) {
          missing += Math.max(1, copy.missingBytes());
        }
      }
    }
    return missing;
  }
}
