package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.setting.Setting;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The move of a job off an agent that is being drained, or to other agents at a user's request. Its
 * cut is requested again until it completes, because the sources stay stopped from the first
 * request on.
 */
public record PendingDrain(@Override JobState job) implements JobChange {
  @Override
  public CheckpointKind checkpointKind() {
    return CheckpointKind.RELOCATION;
  }

  @Override
  public Phase phase() {
    AttemptState attempt = job.attempt();
    return attempt != null && attempt.relocating() ? Phase.CUTTING : Phase.REQUESTED;
  }

  /** Excludes nothing, because every other change moves the job off the agent too. */
  @Override
  public @Nullable String excludes(CheckpointKind wanted) {
    return null;
  }

  @Override
  public @Nullable String forbids(CheckpointKind kind) {
    return kind == CheckpointKind.PERIODIC && phase() == Phase.CUTTING
        ? "the job is being moved off an agent"
        : null;
  }

  /**
   * Returns whether a move would make the job begin again, although it forbids restarts and nobody
   * has asked for more than the stop of an agent. Such a job stays, and fails when that agent ends.
   */
  public static boolean isForbidden(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    return job.spec().graph().beginsAgain()
        && job.policy().get(Setting.MAX_RESTARTS) == 0
        && attempt != null
        && !attempt.relocating()
        && attempt.destination().isEmpty()
        && attempt.placement().stream()
            .map(place -> state.agent(place.agent()))
            .allMatch(agent -> agent == null || (agent.drain() == null && agent.serves(job)));
  }

  /**
   * Returns whether the job is deploying or running, and has a task on a draining agent or outside
   * its pool, or was asked to move, or has already begun to move.
   */
  public static boolean isDue(ClusterState state, JobState job) {
    AttemptState attempt = job.attempt();
    if (attempt == null || !attempt.status().isLive()) {
      return false;
    }
    if (attempt.relocating() || !attempt.destination().isEmpty()) {
      return true;
    }
    Set<Placement> toLeave = new HashSet<>();
    for (AgentState agent : state.agents().values()) {
      if (agent.isDraining() || !agent.serves(job)) {
        toLeave.add(new Placement(agent.id(), agent.incarnation()));
      }
    }
    return !toLeave.isEmpty() && attempt.placement().stream().anyMatch(toLeave::contains);
  }
}
