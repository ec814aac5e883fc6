package io.cairn.coordinator.leader.agents;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.Text;

/**
 * An agent's copy of the snapshots of a task that runs on another agent. The values come from the
 * last heartbeat of the agent that has the copy.
 *
 * @param checkpoint the last checkpoint that was copied completely, or NONE
 * @param behindMillis the time since the agent learned of a checkpoint that it has not copied yet
 * @param missingBytes how much of the snapshot is not on the agent's disk yet
 * @param trouble why the last try failed; empty if it did not
 */
public record TaskCopy(
    CheckpointId checkpoint, long behindMillis, long missingBytes, String trouble) {
  private static final int MAX_TROUBLE_BYTES = 300;

  /** Checks the ranges. */
  public TaskCopy {
    if (behindMillis < 0 || missingBytes < 0) {
      throw new IllegalArgumentException(
          "a copy is " + behindMillis + " ms and " + missingBytes + " bytes behind");
    }
    trouble = Text.cut(trouble, MAX_TROUBLE_BYTES);
  }
}
