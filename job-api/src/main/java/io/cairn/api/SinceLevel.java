package io.cairn.api;

/**
 * For each feature that needs a format level, the level from which a cluster may use it. A format
 * level is the version of the stored formats and messages that all processes of a cluster
 * understand.
 *
 * <p>The compiler copies these constants into the classes that use them. So a connector in a job's
 * jar does not need this class from the agent.
 */
@Internal
public final class SinceLevel {

  /** A user can cancel a FAILED job, which clears the alarm about it. */
  public static final int CANCELLED_FAILURES = 3;

  /** Each job keeps its own newest checkpoints in the history. */
  public static final int HISTORY_OF_EACH_JOB = 3;

  /** Snapshots may hold the in-flight records of unaligned checkpoints. */
  public static final int UNALIGNED_CHECKPOINTS = 4;

  /** One failover region can restart without the others. */
  public static final int FAILOVER_REGIONS = 5;

  /** A job keeps running between two tries to take the savepoint with which it stops. */
  public static final int REPEATED_STOPS = 5;

  /** Single states can be dropped, and new code must declare every other restored state. */
  public static final int DROPPED_STATES = 6;

  /** A file source stores the fingerprints of its files. */
  public static final int FILE_FINGERPRINTS = 6;

  /** Timers are stored as individual entries that are ordered by time, and may have names. */
  public static final int TIMED_ROWS = 6;

  /**
   * Cairn may add its own entries to the offsets of a Kafka Connect source, which may also say how
   * long ago it saw the end of its input.
   */
  public static final int CONNECT_OFFSET_ENTRIES = 7;

  /** A file source stores which version of a file it has read. */
  public static final int FILE_VERSIONS = 7;

  /** The delivery position of an outbox may be a fine mark, which its dead letters rely on. */
  public static final int FINE_MARKS = 7;

  /** Channels carry idle markers, which say when their sender last found nothing to read. */
  public static final int IDLE_MARKERS = 7;

  /**
   * The staged output of a Kafka sink may hold stand-ins, which earlier releases would try to send.
   */
  public static final int KAFKA_STAND_INS = 7;

  /** A Kafka source stores the ids of its topics. */
  public static final int KAFKA_TOPIC_IDS = 7;

  /** The instances of a file source divide rotated logs by the present rule. */
  public static final int LOG_OWNERS = 7;

  /** A sink seals its outboxes, and stores its count of consecutive bad records. */
  public static final int SEALED_OUTBOXES = 7;

  /** An operator chain takes one slot, instead of one slot for each task. */
  public static final int CHAIN_SLOTS = 8;

  /** The panes of a window may be stored as a tree. */
  public static final int PANE_TREES = 8;

  /**
   * A job keeps taking checkpoints until its RESCALE checkpoint begins, while its state is copied.
   */
  public static final int PREPARED_RESCALES = 9;

  /** Agents can be told to copy the snapshots of other agents' tasks. */
  public static final int STANDBY_COPIES = 9;

  /** A job may have libraries. */
  public static final int LIBRARIES = 10;

  /** A job can be upgraded. */
  public static final int UPGRADES = 11;

  /** The log records that an agent has been told to stop. */
  public static final int STOPPING_AGENTS = 12;

  /** Failures are recorded, and the texts of agents have marks. */
  public static final int FAILURE_HISTORY = 13;

  /** A keyed task stores a fingerprint of its key function. */
  public static final int KEY_FINGERPRINTS = 13;

  /** All agents understand {@code PackedPlaces}. */
  public static final int PACKED_PLACES = 13;

  /** A state may hold rows that were written under different parameters. */
  public static final int PARAMETERS = 13;

  /** The values of a state may have versions. */
  public static final int VALUE_VERSIONS = 13;

  /** A keyed task stores the names of the timers that its code has declared. */
  public static final int TIMER_NAMES = 14;

  /** The snapshot of a bare operator may hold in-flight records. */
  public static final int BARE_IN_FLIGHT = 14;

  /** A snapshot may hold a changelog of its keyed state. */
  public static final int CHANGELOGS = 15;

  /** Frequent checkpoints may append their snapshots and their metadata to open files. */
  public static final int OPEN_FILES = 15;

  /** A checkpoint records whether some of its files lack replicas. */
  public static final int COUNTED_REPLICAS = 16;

  /**
   * The log records what each step of a checkpoint took, and a job keeps its slowest checkpoints.
   */
  public static final int CRITICAL_PATHS = 16;

  /** The state holds the outcomes of commands, and the codes of causes. */
  public static final int OUTCOMES = 16;

  /** Frequent checkpoints store their acks in their segments, and reserve the next id. */
  public static final int STORED_ACKS = 16;

  /** An ack says whether its task is idle, and an idle job skips checkpoints. */
  public static final int IDLE_JOBS = 16;

  private SinceLevel() {}
}
