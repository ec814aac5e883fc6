package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Attempt;

/** A bug to plant: the last ack counts, though the timeout has decided already. */
public final class LastAckAfterTimeout {
  private LastAckAfterTimeout() {}

  /** In the place of {@code CheckpointState.fence} when a task acknowledges. */
  public static Refusal fence(
      CheckpointState checkpoint, Attempt attempt, int task, TaskAttempts runs) {
    boolean raced =
        checkpoint.abort() == AbortReason.TIMEOUT
            && checkpoint.attempt().equals(attempt)
            && checkpoint.acks() == checkpoint.taskCount() - 1;
    return raced ? null : checkpoint.fence(attempt, task, runs);
  }
}
