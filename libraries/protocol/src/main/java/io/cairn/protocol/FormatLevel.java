package io.cairn.protocol;

/**
 * What is written to the log, to snapshots, to messages and to channels grows from release to
 * release. A cluster has one format level, and writes nothing of a higher one: so members and
 * agents can be upgraded one at a time, and be set back as long as the level was not raised.
 *
 * <p>Whoever adds an event, a field that must not be lost, or a rule of the state machine raises
 * {@link #NEWEST} with the release, and uses it only where the cluster's level has reached it; what
 * is before the entry that raises the level is applied by the older rules.
 */
public final class FormatLevel {
  /** Of commit 80786f0, release 0.1.0. */
  public static final int FIRST = 1;

  /**
   * The newest that this release knows. 2: the level itself is in the log. 3: each job keeps its
   * last ended checkpoints, and one that FAILED can be cancelled. 4: snapshots hold the records
   * that barriers have overtaken. 5: jobs may have goals for their checkpoints, and operators that
   * keep their parallelism; parts of a job restart alone. 6: new code must declare the states that
   * it finds, unless they are dropped by name; timers are rows by time; streams have a time, and
   * records may come in pieces. 7: a person can set an operator's policy for bad records; sources
   * and sinks keep the identity of what they read and write.
   */
  public static final int NEWEST = 8;

  /** From which snapshots may hold records that barriers have overtaken. */
  public static final int OVERTAKING = 4;

  /** From which the timers of tasks are rows by time, and may have names. */
  public static final int TIMED_ROWS = 6;

  /** The level from which an operator chain takes one slot, instead of one slot for each task. */
  public static final int CHAIN_SLOTS = 8;

  private FormatLevel() {}

  /** As it is told; whoever does not know levels says 0. */
  public static int told(int level) {
    return Math.max(FIRST, level);
  }
}
