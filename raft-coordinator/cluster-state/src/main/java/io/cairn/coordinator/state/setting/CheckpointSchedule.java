package io.cairn.coordinator.state.setting;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The checkpoint settings that are in force for a job. They start as those of the job's
 * specification, and an {@code Event.SettingsChanged} changes them.
 *
 * <p>They are kept apart from the specification, because a checkpoint's metadata contains the
 * specification. If a new leader writes that metadata again, the bytes must be the same, even if
 * the settings have changed since the first write.
 *
 * @param policy the policy in force
 * @param paused whether a user has paused the periodic checkpoints
 * @param notBeforeElapsedMillis the earliest time of the first periodic checkpoint, by the clock in
 *     the replicated state; 0 if that checkpoint is not delayed
 */
public record CheckpointSchedule(
    @Field(14) JobSettings policy,
    @Field(15) boolean paused,
    @Field(16) long notBeforeElapsedMillis) {
  /** Whether periodic checkpoints are taken. */
  public enum Mode {
    /** Periodic checkpoints are taken. */
    ON,
    /**
     * Periodic checkpoints are off, because the interval is 0 and no goal is set from which an
     * interval could be computed.
     */
    OFF,
    /** A user has paused the periodic checkpoints. */
    PAUSED
  }

  /** Creates the schedule of a new job. */
  public static CheckpointSchedule of(JobSettings policy) {
    return new CheckpointSchedule(policy, false, 0);
  }

  /** Returns whether periodic checkpoints are taken and, if not, why. */
  public Mode mode() {
    if (paused) {
      return Mode.PAUSED;
    }
    return policy.isPeriodic() ? Mode.ON : Mode.OFF;
  }

  /** Returns the value of every setting. */
  public SortedMap<Setting, Long> settings() {
    SortedMap<Setting, Long> all = new TreeMap<>(policy.all());
    all.put(Setting.PAUSED, paused ? 1L : 0L);
    return all;
  }

  /** Returns the settings of a policy that differ from their defaults. */
  public static Set<Setting> unusual(JobSettings policy) {
    Set<Setting> unusual = EnumSet.allOf(Setting.class);
    unusual.removeIf(setting -> policy.get(setting) == setting.usual());
    return unusual;
  }

  /**
   * Returns a copy with some settings changed.
   *
   * @throws IllegalArgumentException when a value is out of range
   */
  public CheckpointSchedule with(Map<Setting, Long> changed) {
    SortedMap<Setting, Long> all = settings();
    all.putAll(changed);
    boolean pause = Setting.PAUSED.checked(all.getOrDefault(Setting.PAUSED, 0L)) == 1;
    all.remove(Setting.PAUSED);
    return new CheckpointSchedule(
        JobSettings.of(all).withPool(policy.pool()), pause, notBeforeElapsedMillis);
  }

  /** Returns a copy for another pool. */
  public CheckpointSchedule withPool(String pool) {
    return new CheckpointSchedule(policy.withPool(pool), paused, notBeforeElapsedMillis);
  }

  /**
   * Returns the schedule for a job that begins to take periodic checkpoints now. The first
   * checkpoint is delayed by a fraction of the configured jitter, so that jobs which start together
   * do not take their checkpoints at the same time. The fraction depends only on the job's id and
   * attempt number, so every replica computes the same delay.
   *
   * <p>A job may have a recovery goal, which limits the time span of input that is processed again
   * after a failure. That goal must be met from the start of the job, so the jitter is then limited
   * to a quarter of the goal. The same holds for a commit goal.
   */
  public CheckpointSchedule begun(long elapsedMillis, JobId job, Attempt attempt) {
    long goal = policy.get(Setting.RECOVERY_GOAL_MILLIS);
    long jitter =
        goal == 0
            ? policy.get(Setting.JITTER_MILLIS)
            : Math.min(policy.get(Setting.JITTER_MILLIS), goal / 4);
    long commitGoal = policy.get(Setting.COMMIT_GOAL_MILLIS);
    jitter = commitGoal == 0 ? jitter : Math.min(jitter, commitGoal / 4);
    if (jitter == 0) {
      return new CheckpointSchedule(policy, paused, 0);
    }
    long hash = Hash64.of("jitter").add(job.value()).add(attempt.value()).end();
    long due = elapsedMillis + Math.floorMod(hash, jitter);
    return new CheckpointSchedule(policy, paused, due < 0 ? Long.MAX_VALUE : due);
  }

  public void addTo(Hash64 hash) {
    policy.addTo(hash.add("schedule"));
    hash.add(paused).add(notBeforeElapsedMillis);
  }
}
