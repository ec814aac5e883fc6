package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;

/**
 * One step on a checkpoint's {@link CriticalPath}. It names its task itself, because the job's
 * graph may change.
 *
 * @param task the task that took this time, or {@link AbortCause#NO_TASK}; the other fields about
 *     the task are then empty
 * @param agent the task's agent, or an empty string if that is not known
 */
public record PathStep(
    @Field(1) Phase phase,
    @Field(2) long millis,
    @Field(value = 3, absent = AbortCause.NO_TASK) int task,
    @Field(4) String operator,
    @Field(5) int instance,
    @Field(6) String agent) {

  /** What the time was spent on. */
  public enum Phase implements Coded {
    /** The Raft log took the request and the acks, and messages went between leader and agents. */
    LOG,
    /** An operator chain processed the records before the barrier. */
    BARRIER,
    /** A task took its snapshot. */
    LOCAL,
    /** A snapshot was uploaded to the blob store. */
    UPLOAD,
    /** The leader wrote the metadata to the blob store. */
    METADATA,
    /** A sink task committed. */
    COMMIT
  }

  /** Returns a step that belongs to no single task. */
  public static PathStep of(Phase phase, long millis) {
    return new PathStep(phase, millis, AbortCause.NO_TASK, "", 0, "");
  }

  /** Returns whether one task took this time. */
  public boolean hasTask() {
    return task != AbortCause.NO_TASK;
  }
}
