package io.cairn.coordinator.state.value;

/**
 * The format levels from which rules of the state machine apply. Entries that were logged below
 * such a level are applied by the older rule, so that old logs replay as before.
 */
public final class RuleLevel {
  /** A job keeps its slots while it restarts, and an accepted change has its slots reserved. */
  public static final int KEPT_SLOTS = 13;

  /** A full cluster forgets a lost agent to make room for a new one. */
  public static final int FORGOTTEN_AGENTS = 13;

  /** The leader may give up the salvage of a checkpoint before the wait is over. */
  public static final int SHORT_SALVAGE = 13;

  /** Whatever continues a job's name starts from the state that matches its committed output. */
  public static final int NAME_HISTORY = 13;

  /** A failure that an outage of a store has caused does not use up a job's restarts. */
  public static final int STORE_OUTAGES = 13;

  /** The limits of the replicated state are part of that state. */
  public static final int LIMITS = 13;

  /** The hash of the state leaves out the texts that are meant for people. */
  public static final int HASH_WITHOUT_TEXTS = 13;

  /** A new version of a job is on probation until input has reached it. */
  public static final int PROBATION = 13;

  /** A job remembers its previous versions, and keeps the cut of each for a time. */
  public static final int ROLLBACK = 13;

  /** An upgrade replaces a version that hangs, without waiting for a cut. */
  public static final int CUT_GIVEN_UP = 13;

  /** A job whose code forbids a restart fails at once. */
  public static final int FATAL_FAILURES = 13;

  /** The operators of a job may share slots, assign their state, and have descriptions. */
  public static final int OPERATOR_TRAITS = 13;

  /** A job that keeps killing its agents is held. */
  public static final int AGENT_KILLS = 13;

  /** A job may say that its checkpoints hold no state. */
  public static final int BEGINS_AGAIN = 14;

  /** The evidence against jobs that kill agents is in the state, and a kill uses up no restart. */
  public static final int LOGGED_KILLS = 14;

  /** Sick agents are excluded, and their tasks are evicted. */
  public static final int EXCLUSIONS = 14;

  /** A log that is older than the blob store holds the jobs, which adopt the stored checkpoints. */
  public static final int OLD_LOGS = 14;

  /**
   * A return to a cut has a probation, an upgrade can be withdrawn, and no sink that is dropped
   * halts the sources for long.
   */
  public static final int SAFE_CHANGES = 14;

  /** Whoever puts a job on a list becomes its owner. */
  public static final int LIST_OWNERS = 14;

  /** The state keeps a timeline of rare events, and a new leader says why it leads. */
  public static final int TIMELINE = 14;

  /** Agents and jobs belong to pools, and a user can move a job. */
  public static final int POOLS = 14;

  /** A job that waits for slots to run again comes before the jobs that never ran. */
  public static final int LASTING_CLAIMS = 14;

  /** A restored job records the job ids that it has skipped, so that an old log hides no job. */
  public static final int SKIPPED_JOBS = 15;

  /** The job with the most summaries of checkpoints gives one up, and aborted ones stay longer. */
  public static final int FAIR_HISTORY = 15;

  /** A Flink job that starts from older state skips the checkpoint ids that its name has used. */
  public static final int UNUSED_CHECKPOINT_IDS = 15;

  /**
   * A job may be guilty of exhausting its agents, a restart for an agent's copy keeps its pause,
   * and the timeline says why the leader does not act.
   */
  public static final int CAREFUL_HEALING = 15;

  /** The cluster's dates follow a corrected clock, and failures are timed by the elapsed time. */
  public static final int CORRECTED_CLOCKS = 15;

  /**
   * The sinks commit the cut of every change before the attempt ends, and a rescale is taken back
   * without a failure unless all operators open.
   */
  public static final int COMMITTED_CUTS = 15;

  /** The history of versions records from which cuts a later version has gone on. */
  public static final int CONTINUED_CUTS = 15;

  /** A job restarts from a savepoint that is newer than its checkpoints. */
  public static final int NEWER_SAVEPOINTS = 16;

  /** The log knows which jobs write without fencing on each agent. */
  public static final int UNFENCED_SINKS = 16;

  /** A job records that it was meant to continue its name, and has found nothing to continue. */
  public static final int UNKNOWN_NAMES = 16;

  /** The history keeps a checkpoint that is given up until the store shows that. */
  public static final int GIVEN_UP = 16;

  private RuleLevel() {}
}
