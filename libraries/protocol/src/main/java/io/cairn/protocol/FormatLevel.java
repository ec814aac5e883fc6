package io.cairn.protocol;

/**
 * The format levels. A format level is one version number that covers the Raft log, snapshots,
 * messages and the data channels between tasks. A release that extends these formats adds one
 * level. A cluster has one current level, and writes nothing that needs a higher one. Coordinators
 * and agents can therefore be upgraded one at a time. They can also be downgraded, as long as the
 * cluster's level has not been raised.
 *
 * <p>A new level is needed for a new event in the log, for a new field that older releases must not
 * ignore, and for a new rule of the replicated state machine. To add such a feature, increase
 * {@link #NEWEST}, and use the feature only once the cluster has reached that level. The cluster's
 * level is raised by a log entry. All earlier entries are still applied by the older rules.
 */
public final class FormatLevel {
  /** The level of release 0.1.0 (commit 80786f0). */
  public static final int FIRST = 1;

  /**
   * The newest level that this release knows. docs/internals/formats.md says what each level has
   * added.
   */
  public static final int NEWEST = 13;

  /** The level from which snapshots may hold the in-flight records of unaligned checkpoints. */
  public static final int UNALIGNED_CHECKPOINTS = 4;

  /**
   * The level from which timers are stored as individual entries that are ordered by time. From
   * this level on, timers may also have names.
   */
  public static final int TIMED_ROWS = 6;

  /** The level from which an operator chain takes one slot, instead of one slot for each task. */
  public static final int CHAIN_SLOTS = 8;

  /** The level from which agents can be told to copy the snapshots of other agents' tasks. */
  public static final int STANDBY_COPIES = 9;

  /** The level from which a job may have libraries. */
  public static final int LIBRARIES = 10;

  /** The level from which a job can be upgraded. */
  public static final int UPGRADES = 11;

  /** The level from which the log records that an agent has been told to stop. */
  public static final int STOPPING_AGENTS = 12;

  /** The level from which a state may hold rows that were written under different parameters. */
  public static final int PARAMETERS = 13;

  /** The level from which a keyed task stores a fingerprint of its key function. */
  public static final int KEY_FINGERPRINTS = 13;

  /** The level from which all agents understand {@link PackedPlaces}. */
  public static final int PACKED_PLACES = 13;

  private FormatLevel() {}

  /**
   * Interprets the level that another process has announced. A release that predates format levels
   * announces 0, which means the first level.
   */
  public static int told(int level) {
    return Math.max(FIRST, level);
  }
}
