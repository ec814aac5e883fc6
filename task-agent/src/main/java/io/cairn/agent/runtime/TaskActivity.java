package io.cairn.agent.runtime;

/**
 * The progress and health of a task, as the agent reports them in heartbeats.
 *
 * @param load the task's counters since it started
 * @param stillNanos for how long the task's thread has neither read nor emitted a record
 * @param doing what the thread has mostly done during that time
 * @param longestNanos the duration of the longest call to user code that the thread has made so
 *     far; this value helps to tell a slow task from a stuck one
 * @param health the problems with the task's input and output
 * @param stuck the call of the job's code that does not return
 */
public record TaskActivity(
    TaskLoad load,
    long stillNanos,
    Doing doing,
    long longestNanos,
    TaskHealth health,
    Stuck stuck) {
  /** The time that a task has spent in one call of the job's code, and the method that it is in. */
  public record Stuck(long nanos, String method) {
    static final Stuck NOT = new Stuck(0, "");
  }

  /** Creates the activity of a task that is not stuck. */
  public TaskActivity(
      TaskLoad load, long stillNanos, Doing doing, long longestNanos, TaskHealth health) {
    this(load, stillNanos, doing, longestNanos, health, Stuck.NOT);
  }

  TaskActivity with(Stuck call) {
    return new TaskActivity(load, stillNanos, doing, longestNanos, health, call);
  }

  TaskActivity with(TaskHealth seen) {
    return new TaskActivity(load, stillNanos, doing, longestNanos, seen, stuck);
  }

  /** What a task has done most of the time. Only one task of a chain can be working. */
  public enum Doing {
    /** The task waits for input, or for another task of its chain. */
    IDLE,
    /** The task runs user code. */
    WORKING,
    /** The task is under backpressure: it waits until a receiver accepts more records. */
    BLOCKED,
    /** The task waits for the answers to its asynchronous calls, which have a timeout. */
    CALLING
  }
}
