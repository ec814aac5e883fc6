package io.cairn.coordinator.state.value;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;

/**
 * The state of a task in its job's current {@linkplain Attempt attempt}. This state exists once the
 * task has sent its first status update.
 *
 * @param task the task's number in the job
 * @param phase RUNNING, END_OF_INPUT or FAILED
 * @param committed for a sink task, the newest checkpoint whose output the task has reported as
 *     committed
 */
@Field(6)
public record AttemptTask(
    @Field(1) int task, @Field(2) TaskPhase phase, @Field(3) CheckpointId committed)
    implements Hashed {
  /** Checks the phase. */
  public AttemptTask {
    if (phase.isOfCheckpoint()) {
      throw new IllegalArgumentException("not a phase of an attempt: " + phase);
    }
  }

  @Override
  public long stateHash() {
    return Hash64.of("task").add(task).add(phase.code()).add(committed.value()).end();
  }
}
