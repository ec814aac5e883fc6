package io.cairn.protocol;

/**
 * The format levels of the log, of snapshots, of messages and of channels. Each release may add to
 * these formats. A cluster has one format level, and writes nothing that needs a higher one. So
 * coordinators and agents can be upgraded one at a time, and can be downgraded as long as the level
 * has not been raised.
 *
 * <p>A new event, a new field that must not be lost, or a new rule of the state machine needs a new
 * level. Raise {@link #NEWEST} for it, and use it only once the cluster has reached that level. Log
 * entries before the one that raises the level are applied by the older rules.
 */
public final class FormatLevel {
  /** The level of release 0.1.0 (commit 80786f0). */
  public static final int FIRST = 1;

  /**
   * The newest level that this release knows. The levels added these features:
   *
   * <ul>
   *   <li>2: The level itself is in the log.
   *   <li>3: Each job keeps its last ended checkpoints, and a FAILED job can be cancelled.
   *   <li>4: Snapshots may hold the in-flight records of unaligned checkpoints.
   *   <li>5: Jobs may have goals for their checkpoints, and operators with a fixed parallelism.
   *       Failover regions restart independently.
   *   <li>6: A job's new code must declare every restored state, except for states that the user
   *       drops by name. Timers are stored as rows ordered by time. Streams have watermarks, and a
   *       record may be sent in pieces.
   *   <li>7: A user can override an operator's policy for bad records. Sources and sinks store the
   *       identity of what they read and write.
   *   <li>8: An operator chain takes one slot. An edge says whether it is unchained, and at which
   *       side output it begins.
   * </ul>
   */
  public static final int NEWEST = 8;

  /** The level from which snapshots may hold the in-flight records of unaligned checkpoints. */
  public static final int UNALIGNED_CHECKPOINTS = 4;

  /** The level from which timers are stored as rows ordered by time, and may have names. */
  public static final int TIMED_ROWS = 6;

  /** The level from which an operator chain takes one slot, instead of one slot for each task. */
  public static final int CHAIN_SLOTS = 8;

  private FormatLevel() {}

  /**
   * Returns the level that a received value stands for. A release from before format levels existed
   * sends 0, which means the first level.
   */
  public static int told(int level) {
    return Math.max(FIRST, level);
  }
}
