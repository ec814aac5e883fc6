package io.cairn.agent.runtime;

/**
 * Whether a task gets on.
 *
 * @param load all that it has done
 * @param stillNanos for how long its thread has read and emitted nothing
 * @param doing what the thread did meanwhile
 * @param longestNanos the longest that a call of the thread's user code took before: to be slow is
 *     not to stand still
 * @param health what keeps its input from being read, or its output from arriving
 */
public record TaskActivity(
    TaskLoad load, long stillNanos, Doing doing, long longestNanos, TaskHealth health) {

  TaskActivity with(TaskHealth seen) {
    return new TaskActivity(load, stillNanos, doing, longestNanos, seen);
  }

  /** Of a thread, most of the time; of the tasks that share one, the others wait for it. */
  public enum Doing {
    /** Waits for input, or for a neighbour on its thread. */
    IDLE,
    /** User code works. */
    WORKING,
    /** Waits until a receiver takes more. */
    BLOCKED
  }
}
