package io.cairn.coordinator.state.setting;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Pools;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * A job's settings for checkpoints and restarts. It holds a value for every {@link Setting} except
 * PAUSED, which is stored in the job's schedule instead. It also names the job's pool, which thus
 * outlasts upgrades and rollbacks, and is stored with each checkpoint. This class is immutable, and
 * its constructor checks the values.
 *
 * <p>Instead of a fixed interval, a user may set goals from which the interval is computed. The
 * recovery goal limits how much input is processed again after a failure. The overhead goal limits
 * the share of time that checkpoints cost.
 */
public final class JobSettings {
  /** The alignment timeout that turns unaligned checkpoints off. */
  public static final long NEVER = -1;

  /** The value that tolerates any number of failed checkpoints. */
  public static final long UNLIMITED = -1;

  /**
   * The smallest allowed recovery goal. With a smaller goal, checkpoints would run back to back on
   * most machines.
   */
  private static final long MIN_RECOVERY_MILLIS = 1_000;

  /** The smallest allowed commit goal. A smaller number was probably meant as seconds. */
  private static final long MIN_COMMIT_MILLIS = 20;

  private final long[] values;
  private final String pool;
  private final long hash;

  private JobSettings(long[] values, String pool) {
    this.pool = pool;
    this.values = values;
    for (Setting setting : Setting.values()) {
      setting.checked(get(setting));
    }
    long recovery = get(Setting.RECOVERY_GOAL_MILLIS);
    if (recovery != 0 && recovery < MIN_RECOVERY_MILLIS) {
      throw new IllegalArgumentException(
          "policy.recoveryGoalMillis must be 0 or at least "
              + MIN_RECOVERY_MILLIS
              + ", is "
              + recovery);
    }
    long commit = get(Setting.COMMIT_GOAL_MILLIS);
    if (commit != 0 && commit < MIN_COMMIT_MILLIS) {
      throw new IllegalArgumentException(
          "policy.commitGoalMillis must be 0 or at least " + MIN_COMMIT_MILLIS + ", is " + commit);
    }
    if (isScaled() && get(Setting.MIN_PARALLELISM) > get(Setting.MAX_PARALLELISM)) {
      throw new IllegalArgumentException(
          "policy.minParallelism must be at most maxParallelism, which is %d, is %d"
              .formatted(get(Setting.MAX_PARALLELISM), get(Setting.MIN_PARALLELISM)));
    }
    Hash64 all = Hash64.of("settings");
    addTo(all);
    this.hash = all.end();
  }

  /** Returns the hash of the settings alone, which is computed once. */
  public long hash() {
    return hash;
  }

  /** Creates settings with these values, and with the default for every other setting. */
  public static JobSettings of(Map<Setting, Long> named) {
    long[] values = Arrays.stream(Setting.values()).mapToLong(Setting::usual).toArray();
    named.forEach((setting, value) -> values[setting.code() - 1] = value);
    return new JobSettings(values, Pools.DEFAULT);
  }

  /**
   * Creates an instance from the six basic settings. It allows one checkpoint at a time and
   * tolerates any number of failed checkpoints. It adds no random delay before the first
   * checkpoint.
   */
  public JobSettings(
      long intervalMillis,
      long timeoutMillis,
      long minPauseMillis,
      int retained,
      int maxRestarts,
      long restartDelayMillis) {
    this(
        of(Map.of(
                Setting.INTERVAL_MILLIS, intervalMillis,
                Setting.TIMEOUT_MILLIS, timeoutMillis,
                Setting.MIN_PAUSE_MILLIS, minPauseMillis,
                Setting.RETAINED, (long) retained,
                Setting.MAX_RESTARTS, (long) maxRestarts,
                Setting.RESTART_DELAY_MILLIS, restartDelayMillis))
            .values,
        Pools.DEFAULT);
  }

  /** Returns the value of a setting. For PAUSED it is always 0. */
  public long get(Setting setting) {
    return values[setting.code() - 1];
  }

  /**
   * Returns a copy with another value for one setting.
   *
   * @throws IllegalArgumentException if the value is out of range
   */
  public JobSettings with(Setting setting, long value) {
    Map<Setting, Long> all = all();
    all.put(setting, value);
    return of(all).withPool(pool);
  }

  public String pool() {
    return pool;
  }

  /** Returns a copy for another pool; see {@link Pools#checked}. */
  public JobSettings withPool(String name) {
    return name.equals(pool) ? this : new JobSettings(values, Pools.checked(name));
  }

  /** Returns all values, in the order of the settings. */
  public Map<Setting, Long> all() {
    Map<Setting, Long> all = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      all.put(setting, get(setting));
    }
    return all;
  }

  /**
   * Returns whether a goal for commits, recovery or overhead is set. If so, the goals determine the
   * interval.
   */
  public boolean hasGoal() {
    return get(Setting.COMMIT_GOAL_MILLIS) > 0
        || get(Setting.RECOVERY_GOAL_MILLIS) > 0
        || get(Setting.OVERHEAD_PERCENT) > 0;
  }

  /**
   * Returns the interval to expect, for decisions that must not change with each measurement. It is
   * half of a commit goal, and {@link Long#MAX_VALUE} under the other goals, which lead to long
   * intervals.
   */
  public long nominalIntervalMillis() {
    long goal = get(Setting.COMMIT_GOAL_MILLIS);
    return goal > 0 ? goal / 2 : hasGoal() ? Long.MAX_VALUE : get(Setting.INTERVAL_MILLIS);
  }

  /** Returns whether other agents are to keep copies of the tasks' state. */
  public boolean hasStandbys() {
    return get(Setting.STANDBY_COPIES) > 0;
  }

  /** Returns whether the job's load is measured, so that its parallelism can follow it. */
  public boolean isScaled() {
    return get(Setting.MAX_PARALLELISM) > 0;
  }

  /** Returns whether the settings ask for periodic checkpoints. */
  boolean isPeriodic() {
    return get(Setting.INTERVAL_MILLIS) > 0 || hasGoal();
  }

  /**
   * Returns the maximum number of concurrent checkpoints. A periodic checkpoint starts only while
   * fewer than this many are in progress.
   */
  public int concurrency() {
    return get(Setting.MIN_PAUSE_MILLIS) > 0 ? 1 : (int) get(Setting.MAX_CONCURRENT);
  }

  /**
   * Adds the settings to a hash. The first six settings are always added. The later settings are
   * added in groups, where each group holds settings that were introduced together. A group is
   * added only if one of its settings differs from its default, so that old logs keep their hashes.
   */
  public void addTo(Hash64 hash) {
    for (int i = 0; i < Setting.RESTART_DELAY_MILLIS.code(); i++) {
      hash.add(values[i]);
    }
    add(hash, "", Setting.MAX_CONCURRENT, Setting.TOLERABLE_FAILURES, Setting.JITTER_MILLIS);
    add(hash, "doublings", Setting.RESTART_DOUBLINGS);
    add(hash, "alignment", Setting.ALIGNMENT_TIMEOUT_MILLIS);
    add(hash, "goal", Setting.RECOVERY_GOAL_MILLIS, Setting.OVERHEAD_PERCENT);
    for (Setting later : Setting.values()) {
      if (later.code() > Setting.OVERHEAD_PERCENT.code()) {
        add(hash, later.shown(), later);
      }
    }
    if (!pool.equals(Pools.DEFAULT)) {
      hash.add("pool").add(pool);
    }
  }

  private void add(Hash64 hash, String name, Setting... group) {
    if (Arrays.stream(group).anyMatch(setting -> get(setting) != setting.usual())) {
      if (!name.isEmpty()) {
        hash.add(name);
      }
      Arrays.stream(group).forEach(setting -> hash.add(get(setting)));
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JobSettings policy
        && Arrays.equals(values, policy.values)
        && pool.equals(policy.pool);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(values) + pool.hashCode();
  }

  @Override
  public String toString() {
    return all() + (pool.equals(Pools.DEFAULT) ? "" : " in " + pool);
  }
}
