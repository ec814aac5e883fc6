package io.cairn.coordinator.state.rules.checkpoints;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;

/**
 * Says which checkpoints are <em>frequent</em>. These append to open segments if the store can do
 * that, and store their acks in their segments. All others get files of their own. See
 * docs/decisions/acks-in-segments.md.
 */
public final class FrequentCheckpoints {
  /** On S3, metadata files add 100 ms to the wait and triple the bill. Both matter below 500 ms. */
  public static final long MAX_INTERVAL_MILLIS = 499;

  private FrequentCheckpoints() {}

  /** Returns whether a checkpoint of the job may append to open segments. */
  public static boolean mayAppend(int formatLevel, JobState job, CheckpointState checkpoint) {
    return formatLevel >= SinceLevel.OPEN_FILES
        && checkpoint.kind() == CheckpointKind.PERIODIC
        && areSet(job.policy());
  }

  /**
   * Returns whether the settings ask for frequent checkpoints. Overlapping ones gain nothing,
   * because their base is too old to name the open segment.
   */
  public static boolean areSet(JobSettings policy) {
    return policy.concurrency() == 1
        && policy.nominalIntervalMillis() <= MAX_INTERVAL_MILLIS
        && policy.get(Setting.MIN_PAUSE_MILLIS) <= MAX_INTERVAL_MILLIS;
  }

  /** Returns whether the job's next checkpoint is due soon, and is a frequent one. */
  public static boolean goOn(ClusterState state, JobState job) {
    return job.status() == JobStatus.RUNNING
        && job.schedule().mode() == CheckpointSchedule.Mode.ON
        && areSet(job.policy())
        && job.versions().starting() == null
        && JobChange.committing(state, job) == null
        && JobChange.pending(state, job).stream()
            .allMatch(change -> change.forbids(CheckpointKind.PERIODIC) == null);
  }

  /**
   * Returns whether a periodic checkpoint that is requested now may store its acks. The first one
   * of an attempt may not, because the leader compares its log with the store before it completes
   * that one. All earlier checkpoints must be decided, because the stored acks say which of them
   * are retained.
   */
  public static boolean mayStoreAcks(ClusterState state, JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return state.hasLevel(SinceLevel.STORED_ACKS)
        && goOn(state, job)
        && job.unfinishedProgress() == 0
        && newest != null
        && newest.attempt().equals(job.attemptNumber());
  }

  /**
   * Returns whether a checkpoint with all its acks completes without a metadata file. That reserves
   * the next id, so the last frequent checkpoint before a pause or a change gets its file.
   */
  public static boolean needsNoFile(ClusterState state, JobState job, CheckpointState open) {
    return open.context().storesAcks()
        && open.tally().stats().storedAcks() == open.taskCount()
        && goOn(state, job);
  }
}
