package io.cairn.agent.task.exchange;

/**
 * A checkpoint barrier: the marker in a channel that separates the records before a checkpoint from
 * the records after it.
 *
 * @param checkpointId the checkpoint's id, which is positive
 * @param last whether this is the job's final checkpoint; operators then see the end of their input
 *     before they take their snapshots
 * @param halts whether processing stops at this barrier. If so, sources emit nothing after the
 *     barrier. An operator chain also stops reading if its snapshot holds in-flight records, until
 *     a later aligned checkpoint begins. This flag is not serialized: every task learns it from the
 *     coordinator.
 * @param savepoint whether a user has asked for the checkpoint as a savepoint. This flag is not
 *     serialized either.
 */
public record Barrier(long checkpointId, boolean last, boolean halts, boolean savepoint) {

  public Barrier {
    if (checkpointId <= 0) {
      throw new IllegalArgumentException("checkpoint id " + checkpointId + " is not positive");
    }
  }

  /** Creates a barrier that is not that of a savepoint. */
  public Barrier(long checkpointId, boolean last, boolean halts) {
    this(checkpointId, last, halts, false);
  }

  /** Creates a barrier that does not stop processing. */
  public Barrier(long checkpointId, boolean last) {
    this(checkpointId, last, false);
  }
}
