package io.cairn.flink.adapter.lifecycle;

import io.cairn.api.bare.BarrierKind;

/**
 * How far a subtask has come between its restore and its end.
 *
 * @param takesCheckpoints whether finished operators wait for a checkpoint before they close
 * @param barrier the newest barrier
 */
public record LifecycleState(
    boolean takesCheckpoints,
    Origin origin,
    Phase phase,
    Activity activity,
    LastBarrier barrier,
    Ending ending) {
  static final long NO_CHECKPOINT = Long.MAX_VALUE;

  /** What the restored checkpoint says about the operators. */
  public enum Origin {
    /** They had not finished, or there is no checkpoint. */
    UNFINISHED,
    /** They had finished, but those of another subtask of the vertex had not. */
    FINISHED,
    /** They had finished in all subtasks of the vertex. */
    ALL_FINISHED,
    /** They were closed in all subtasks of the vertex. */
    ALL_CLOSED
  }

  /** The condition of the operators. It only advances. */
  public enum Phase {
    RESTORING,
    RUNNING,
    FINISHED,
    CLOSED
  }

  /** Says whether the job lets the subtask work by itself. */
  public enum Activity {
    /** Other subtasks may still be opening. */
    WAITING,
    ACTIVE,
    /** The job is to stop at the newest barrier. */
    SUSPENDED
  }

  /** The condition of the subtask's output. It only advances. */
  public enum Output {
    OPEN,
    /** The operators have committed their last output, but may pass on that of their senders. */
    COMMITTED,
    /** The end of partition has been sent. */
    ENDED
  }

  /**
   * A barrier that has arrived.
   *
   * @param stopsJob whether it is that of the savepoint with which the job stops
   */
  public record LastBarrier(long checkpointId, BarrierKind kind, boolean stopsJob) {}

  /**
   * What the end of the subtask waits for.
   *
   * @param firstFinalCheckpoint the first checkpoint after the operators have finished
   * @param openPartitions the number of senders that have not sent the end of partition
   */
  public record Ending(Output output, long firstFinalCheckpoint, int openPartitions) {}

  /** Returns the state of a new subtask with this number of input channels. */
  public static LifecycleState initial(boolean takesCheckpoints, int inputChannels) {
    return new LifecycleState(
        takesCheckpoints,
        Origin.UNFINISHED,
        Phase.RESTORING,
        Activity.WAITING,
        new LastBarrier(0, BarrierKind.CONTINUE, false),
        new Ending(Output.OPEN, NO_CHECKPOINT, inputChannels));
  }

  /** Returns whether the operators are open. */
  public boolean isOpen() {
    return phase == Phase.RUNNING || phase == Phase.FINISHED;
  }

  /** Returns whether the operators may read from a source, and run their timers and other mail. */
  public boolean works() {
    return activity == Activity.ACTIVE && isOpen();
  }

  /** Returns whether the subtask has done all that its newest completed checkpoint requires. */
  public boolean isSettled() {
    return phase == Phase.CLOSED || (isOpen() && ending.output() == Output.OPEN);
  }
}
