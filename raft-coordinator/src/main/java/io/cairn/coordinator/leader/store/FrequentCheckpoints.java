package io.cairn.coordinator.leader.store;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;

/**
 * Says which checkpoints append to open files, if the store can do that. All others get files of
 * their own.
 */
public final class FrequentCheckpoints {
  /** Two new files take about 100 ms, which hardly matters at a longer interval than this. */
  static final long MAX_INTERVAL_MILLIS = 250;

  private FrequentCheckpoints() {}

  /**
   * Overlapping checkpoints gain nothing, because their base is too old to name the open segment.
   */
  public static boolean includes(int formatLevel, JobState job, CheckpointState checkpoint) {
    JobSettings policy = job.policy();
    return formatLevel >= SinceLevel.OPEN_FILES
        && checkpoint.kind() == CheckpointKind.PERIODIC
        && policy.concurrency() == 1
        && policy.nominalIntervalMillis() <= MAX_INTERVAL_MILLIS
        && policy.get(Setting.MIN_PAUSE_MILLIS) <= MAX_INTERVAL_MILLIS;
  }
}
