package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Hash64;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * When checkpoints are taken, how many are kept, and how often a job is restarted: the values of
 * each {@link Setting} but PAUSED. Immutable; checked when made.
 */
public final class CheckpointPolicy {
  /** Barriers never overtake. */
  public static final long NEVER = -1;

  /** Any number of failed checkpoints is tolerated. */
  public static final long UNLIMITED = -1;

  /** Below it one checkpoint would follow the other on most machines. */
  private static final long MIN_RECOVERY_MILLIS = 1_000;

  private final long[] values;

  private CheckpointPolicy(long[] values) {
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
  }

  /** The usual for all that is not named. */
  public static CheckpointPolicy of(Map<Setting, Long> named) {
    long[] values = Arrays.stream(Setting.values()).mapToLong(Setting::usual).toArray();
    named.forEach((setting, value) -> values[setting.code() - 1] = value);
    return new CheckpointPolicy(values);
  }

  /** One at a time, any number of failures, no jitter, and the usual for the rest. */
  public CheckpointPolicy(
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
            .values);
  }

  /** The value of a setting; of PAUSED always 0. */
  public long get(Setting setting) {
    return values[setting.code() - 1];
  }

  /**
   * With another value.
   *
   * @throws IllegalArgumentException when it is out of range
   */
  public CheckpointPolicy with(Setting setting, long value) {
    Map<Setting, Long> all = all();
    all.put(setting, value);
    return of(all);
  }

  /** All values, in the order of the settings. */
  public Map<Setting, Long> all() {
    Map<Setting, Long> all = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      all.put(setting, get(setting));
    }
    return all;
  }

  /** Whether it is given what checkpoints are to achieve; then that decides on the interval. */
  public boolean hasGoal() {
    return get(Setting.RECOVERY_GOAL_MILLIS) > 0 || get(Setting.OVERHEAD_PERCENT) > 0;
  }

  /** Whether periodic checkpoints are wanted. */
  boolean isPeriodic() {
    return get(Setting.INTERVAL_MILLIS) > 0 || hasGoal();
  }

  /** How many may be in progress at most when a periodic one begins, that one included. */
  public int concurrency() {
    return get(Setting.MIN_PAUSE_MILLIS) > 0 ? 1 : (int) get(Setting.MAX_CONCURRENT);
  }

  /** The first six always; of the others only what is not the usual, in the groups they came in. */
  void addTo(Hash64 hash) {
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
    return other instanceof CheckpointPolicy policy && Arrays.equals(values, policy.values);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    return all().toString();
  }
}
