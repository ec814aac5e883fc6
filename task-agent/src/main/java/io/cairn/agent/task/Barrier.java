package io.cairn.agent.task;

/**
 * A checkpoint barrier: the marker in a channel that separates the records before a checkpoint from
 * the records after it.
 *
 * @param checkpointId the checkpoint's id, which is positive
 * @param last whether this is the job's final checkpoint; operators then see the end of their input
 *     before they take their snapshots
 * @param halts whether processing stops at this barrier. If so, sources emit nothing after the
 *     barrier. An operator chain also stops reading if its snapshot holds in-flight records. This
 *     flag is not serialized: every task learns it from the coordinator.
 */
public record Barrier(long checkpointId, boolean last, boolean halts) {

  public Barrier {
    if (checkpointId <= 0) {
      throw new IllegalArgumentException("checkpoint id " + checkpointId + " is not positive");
    }
  }

  /** Creates a barrier that does not stop processing. */
  public Barrier(long checkpointId, boolean last) {
    this(checkpointId, last, false);
  }
}
