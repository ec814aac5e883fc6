package io.cairn.coordinator.checkpoint.value;

/**
 * The state of a task in the current attempt. It exists once the task has reported.
 *
 * @param task the task's number in the job
 * @param phase RUNNING, END_OF_INPUT or FAILED
 * @param committed for a sink, the checkpoint up to which it has confirmed its commits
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
