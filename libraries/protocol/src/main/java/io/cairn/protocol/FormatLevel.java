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
 * {@link #NEWEST}, give the feature a constant in {@code SinceLevel}, and use the feature only once
 * the cluster has reached that level. The cluster's level is raised by a log entry. All earlier
 * entries are still applied by the older rules.
 */
public final class FormatLevel {
  /** The level of release 0.1.0 (commit 80786f0). */
  public static final int FIRST = 1;

  /**
   * The oldest level at which a cluster works, which is that of release 0.7.0. A leader raises an
   * older log to it before it does anything else. The rules for older levels only replay old logs.
   */
  public static final int OLDEST_AT_WORK = 15;

  /**
   * The newest level that this release knows. docs/internals/formats.md says what each level has
   * added.
   */
  public static final int NEWEST = 16;

  private FormatLevel() {}

  /**
   * Interprets the level that another process has announced. A release that predates format levels
   * announces 0, which means the first level.
   */
  public static int told(int level) {
    return Math.max(FIRST, level);
  }
}
