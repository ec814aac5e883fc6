package io.cairn.coordinator.state.failure;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;

/**
 * Why a job has failed, restarted or ended, or why an operation has failed, for programs. No rule
 * reads it, so it is not part of the state's hash.
 *
 * @param agent the agent concerned, or an empty string
 * @param task the name of the task concerned, or an empty string
 */
public record JobCause(@Field(1) Code code, @Field(2) String agent, @Field(3) String task) {
  /** The kinds of causes. */
  public enum Code implements Coded {
    /** A task has failed, and no store is to blame. */
    TASK_FAILED,
    /** A store could not be used. */
    STORE_OUTAGE,
    /** An agent was lost, has stopped, or was started again. */
    AGENT_LOST,
    /** The leader has taken the job's tasks off an agent. */
    EVICTED,
    /** The job keeps killing its agents. */
    KILLS_AGENTS,
    /** A checkpoint was aborted. */
    CHECKPOINT_ABORTED,
    /** Files of a checkpoint are damaged or lost. */
    DAMAGED_CHECKPOINT,
    /** The log is an old copy. */
    OLD_LOG,
    /** A user's command has caused it. */
    USER,
    /** The job was moved to other agents. */
    MOVED,
    /** A rescale, an upgrade or a rollback has switched over, or was given up. */
    CHANGE,
    /** The job has reached its end. */
    JOB_ENDED
  }

  /** Returns a cause that concerns no agent and no task. */
  public static JobCause of(Code code) {
    return new JobCause(code, "", "");
  }
}
