package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.rules.DrainRules;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.value.AgentId;
import java.util.Map;

/**
 * Decides when a running job moves off an agent that a user is draining. The job moves by taking a
 * RELOCATION checkpoint and restarting from it on other agents.
 *
 * <p>The checkpoint is requested once no other checkpoint is in progress and the whole job fits on
 * the other agents. A job with large state also waits until those agents have copied it; see {@link
 * Move}. Until then, the job stays on its current agents and runs normally. The request tells the
 * job's sources to stop, so the move cannot be undone afterwards. If the checkpoint is aborted, it
 * is requested again until it completes.
 */
final class RelocationDuties {
  private RelocationDuties() {}

  /**
   * Returns whether the job must move and can move. Its periodic checkpoints are suspended while
   * this is true.
   */
  static boolean isDue(LeaderView view, JobState job) {
    AttemptState attempt = job.attempt();
    return job.status() == JobStatus.RUNNING
        && attempt != null
        && DrainRules.isToMove(view.state(), job)
        && view.preparations().mayMove(view.state(), job)
        && (attempt.relocating() || hasRoomElsewhere(view, job));
  }

  private static boolean hasRoomElsewhere(LeaderView view, JobState job) {
    Map<AgentId, Integer> taken = view.takenExcept(job.id());
    long free = 0;
    for (AgentState agent : view.available()) {
      free += Math.max(0, agent.slots() - taken.getOrDefault(agent.id(), 0));
    }
    return free >= Slots.needed(view.state(), job.spec().graph());
  }

  /**
   * Returns when the RELOCATION checkpoint is due, by the clock in the replicated state. An aborted
   * RELOCATION checkpoint is retried after a short pause.
   */
  static long dueMillis(JobState job) {
    CheckpointState last = job.checkpoint(job.counters().lastCheckpoint());
    return last == null || last.kind() != CheckpointKind.RELOCATION || last.abort() == null
        ? 0
        : last.endedElapsedMillis() + CheckpointDuties.MIN_RETRY_MILLIS;
  }
}
