package io.cairn.coordinator.state.setting;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.graph.JobGraph;
import java.util.EnumMap;
import java.util.Map;

/**
 * A setting for a job's checkpoints or restarts. Users choose it at the submission, and can change
 * it while the job runs. Every value is a whole number. A new setting needs only a constant here
 * and the code that uses it; reading, storing, checking and displaying it are generic.
 */
public enum Setting implements Coded {
  /** The time from one checkpoint's request to the next, or 0 for no periodic checkpoints. */
  INTERVAL_MILLIS("intervalMillis", 1, 0, Long.MAX_VALUE, 0),
  /**
   * The maximum time from a checkpoint's request to its end, not counting time during which the
   * cluster has no leader.
   */
  TIMEOUT_MILLIS("timeoutMillis", 1, 1, Long.MAX_VALUE, 0),
  /** The minimum time from the end of one checkpoint to the request of the next. */
  MIN_PAUSE_MILLIS("minPauseMillis", 1, 0, Long.MAX_VALUE, 0),
  /**
   * How many completed checkpoints are kept. The limit is low because the coordinators hold the
   * location of every task's snapshot in memory for each of them.
   */
  RETAINED("retained", 1, 1, 100, 0),
  /** How many restarts in a row are allowed without a completed checkpoint. */
  MAX_RESTARTS("maxRestarts", 1, 0, Integer.MAX_VALUE, 0),
  /** The time from a failure to the restart of the job. */
  RESTART_DELAY_MILLIS("restartDelayMillis", 1, 0, Long.MAX_VALUE, 0),
  /**
   * The maximum number of concurrent checkpoints. A periodic checkpoint waits while this many are
   * in progress. Each checkpoint in progress holds its acks in memory and its snapshots on the
   * agents' disks. Allowing more than four would bring no benefit.
   */
  MAX_CONCURRENT("maxConcurrent", 1, 1, 4, 1),
  /** How many checkpoints may fail in a row before the job is restarted, or -1 for any number. */
  TOLERABLE_FAILURES("tolerableFailures", 1, -1, Integer.MAX_VALUE, -1),
  /**
   * After each start or restart of the job, the first periodic checkpoint is delayed by a fraction
   * of this time.
   */
  JITTER_MILLIS("jitterMillis", 1, 0, Long.MAX_VALUE, 0),
  /**
   * Whether periodic checkpoints are paused, as 1 or 0. It is stored in {@link
   * CheckpointSchedule#paused} and not in the {@link JobSettings}, which holds all other settings.
   */
  PAUSED("paused", 1, 0, 1, 0),
  /**
   * How many times the restart delay is doubled for consecutive failures. With the default, the
   * delay grows to at most 32 times its initial value. With the maximum, a delay of one second can
   * grow to 12 days.
   */
  RESTART_DOUBLINGS("restartDoublings", 1, 0, 20, 5),
  /**
   * If a task is still waiting for a barrier this long after the checkpoint began, the task
   * switches to an unaligned checkpoint. 0 means at once, and -1 means never. Most alignments take
   * less time than the default.
   */
  ALIGNMENT_TIMEOUT_MILLIS("alignmentTimeoutMillis", 4, -1, Long.MAX_VALUE / 1_000_000, 500),
  /**
   * The maximum time span of input that may be processed again after a failure, or 0 for no such
   * goal. A goal below one second is refused, because checkpoints would then run back to back on
   * most machines.
   */
  RECOVERY_GOAL_MILLIS("recoveryGoalMillis", 5, 0, Long.MAX_VALUE, 0),
  /** The largest share of the job's time that checkpoints may cost, or 0 for no such goal. */
  OVERHEAD_PERCENT("overheadPercent", 5, 0, 100, 0),
  /**
   * How many other agents keep a copy of each task's state, so that they can take over without a
   * download. A job with standby copies does not wait to salvage a checkpoint after a failure.
   */
  STANDBY_COPIES("standbyCopies", 9, 0, 1, 0),
  /** The lowest parallelism that automatic scaling gives an operator. */
  MIN_PARALLELISM("minParallelism", 12, 1, JobGraph.MAX_TASKS, 1),
  /** The highest parallelism that automatic scaling gives an operator, or 0 to switch it off. */
  MAX_PARALLELISM("maxParallelism", 12, 0, JobGraph.MAX_TASKS, 0),
  /** Whether automatic scaling only says what it would do, as 1 or 0. */
  SCALING_ADVICE_ONLY("scalingAdviceOnly", 12, 0, 1, 0),
  /** The length of one measurement of the load. Agents report their tasks every two seconds. */
  SCALING_INTERVAL_MILLIS("scalingIntervalMillis", 12, 4_000, 3_600_000, 30_000),
  /** How long the load must stay low before the job shrinks. The maximum is a week. */
  SCALE_DOWN_DELAY_MILLIS("scaleDownDelayMillis", 12, 0, 604_800_000, 1_800_000),
  /**
   * The number of the list of job files that the job belongs to, or 0 for none. The coordinators
   * only store it, so that {@code cairn job apply --prune} can tell which jobs are its own.
   */
  JOB_LIST("jobList", 12, 0, Integer.MAX_VALUE, 0),
  /**
   * For the loss of how many agents automatic scaling leaves slots free when it makes the job
   * larger. The maximum is the number of agents that a cluster can have.
   */
  SCALING_SPARE_AGENTS("scalingSpareAgents", 13, 0, 1_000, 0),
  /** How long the cut of an upgrade is kept for a rollback. The maximum is a year. */
  ROLLBACK_WINDOW_MILLIS("rollbackWindowMillis", 13, 0, 31_536_000_000L, 86_400_000),
  /**
   * Whether a task fails when it has been stuck in one call of the job's code for a whole
   * checkpoint timeout, as 1 or 0.
   */
  RESTART_STUCK_TASKS("restartStuckTasks", 14, 0, 1, 0),
  /**
   * How long a cancelled task may keep running before its agent exits to end it, or 0 for no limit.
   * The default is that of Flink.
   */
  CANCELLATION_TIMEOUT_MILLIS("cancellationTimeoutMillis", 14, 0, Long.MAX_VALUE, 180_000),
  /**
   * The time within which 99 % of the records are to be committed after they were read, or 0 for no
   * such goal. The maximum is a day.
   */
  COMMIT_GOAL_MILLIS("commitGoalMillis", 16, 0, 86_400_000, 0);

  private final String shown;
  private final int level;
  private final long least;
  private final long most;
  private final long usual;

  Setting(String shown, int level, long least, long most, long usual) {
    this.shown = shown;
    this.level = level;
    this.least = least;
    this.most = most;
    this.usual = usual;
  }

  /** Returns the version of the cluster's stored formats that introduced this setting. */
  public int level() {
    return level;
  }

  /**
   * Returns the value that applies if a log entry or a metadata file lacks the setting. It is part
   * of those formats, and must never change. {@link #ofNewJob} has the defaults that users get.
   */
  public long usual() {
    return usual;
  }

  /**
   * Returns the value of every setting for a job that is submitted with the given ones. Clients
   * send only what the user has named. The default of {@link #RESTART_STUCK_TASKS} depends on the
   * cluster, and is added with the submission.
   */
  public static Map<Setting, Long> ofNewJob(Map<Setting, Long> given) {
    Map<Setting, Long> values = new EnumMap<>(Setting.class);
    for (Setting setting : values()) {
      values.put(setting, setting.usual);
    }
    values.put(INTERVAL_MILLIS, 10_000L);
    values.put(TIMEOUT_MILLIS, 600_000L);
    values.put(RETAINED, 3L);
    values.put(MAX_RESTARTS, 10L);
    values.put(RESTART_DELAY_MILLIS, 1_000L);
    values.put(JITTER_MILLIS, given.getOrDefault(INTERVAL_MILLIS, values.get(INTERVAL_MILLIS)));
    values.putAll(given);
    return values;
  }

  /** Returns the lowest value that is allowed. */
  public long least() {
    return least;
  }

  /** Returns the highest value that is allowed. */
  public long most() {
    return most;
  }

  /**
   * Returns the setting's field number in the protobuf message that stores a policy, or 0 if it has
   * none. PAUSED has no field, and the pool's name has the number before COMMIT_GOAL_MILLIS.
   */
  public int field() {
    boolean shifted = code() > PAUSED.code() && code() < COMMIT_GOAL_MILLIS.code();
    return this == PAUSED ? 0 : shifted ? code() - 1 : code();
  }

  /** Returns the name that users and the HTTP API use. */
  public String shown() {
    return shown;
  }

  /**
   * Checks a value and returns it.
   *
   * @throws IllegalArgumentException if the value is out of range
   */
  long checked(long value) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "policy.%s must be at %s %d, is %d"
              .formatted(
                  shown, value < least ? "least" : "most", value < least ? least : most, value));
    }
    return value;
  }
}
