package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * The rules for the cuts that a job keeps for a rollback. A <em>cut</em> is the checkpoint from
 * which a new version has started. It is kept beyond {@link Setting#RETAINED} until {@link
 * Setting#ROLLBACK_WINDOW_MILLIS} has passed, or its version has left the {@link VersionHistory}.
 */
public final class KeptCuts {
  private KeptCuts() {}

  /**
   * Returns until when a checkpoint is kept for a rollback, by the clock in the replicated state.
   * The result is 0 for a checkpoint that is not a cut.
   */
  public static long untilElapsedMillis(JobState job, CheckpointId checkpoint) {
    long window = job.policy().get(Setting.ROLLBACK_WINDOW_MILLIS);
    long until = 0;
    for (PreviousVersion version : job.versions().history().previous()) {
      if (window > 0 && version.job().equals(job.id()) && version.cut().equals(checkpoint)) {
        until = version.replacedElapsedMillis() + window;
      }
    }
    return until;
  }

  /** Returns whether a checkpoint stays although the policy does not retain it. */
  static boolean keeps(ClusterState state, JobState job, CheckpointId checkpoint) {
    CutReturn back = job.versions().returning();
    if (back != null && back.checkpointOf(job.id()).equals(checkpoint)) {
      return true;
    }
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null && upgrade.cut().equals(checkpoint)) {
      return state.hasLevel(RuleLevel.ROLLBACK); // It is about to enter the history.
    }
    return state.elapsedMillis() < untilElapsedMillis(job, checkpoint)
        || isOrigin(state, job, checkpoint);
  }

  /** Returns whether a later job has gone back to this checkpoint, and has none of its own yet. */
  private static boolean isOrigin(ClusterState state, JobState job, CheckpointId checkpoint) {
    return job.status().isEnded()
        && (RestoreRules.user(state, job.id(), checkpoint::equals) != null
            || NameHistory.of(state, job.spec().name()).dependsOn(job.id(), checkpoint));
  }

  /** Returns when the next cut of a job is to be released, or {@link Long#MAX_VALUE}. */
  public static long dueElapsedMillis(ClusterState state, JobState job) {
    long due = Long.MAX_VALUE;
    if (job.versions().history().previous().isEmpty()) {
      return due;
    }
    for (CheckpointState checkpoint : RetentionRules.of(state, job).surplus(job.checkpoints())) {
      long until = untilElapsedMillis(job, checkpoint.id());
      if (until > state.elapsedMillis() || !keeps(state, job, checkpoint.id())) {
        due = Math.min(due, until);
      }
    }
    return due;
  }

  public static Verdict expired(ClusterState state, VersionEvent.CutExpired event) {
    return dueElapsedMillis(state, state.existing(event.job())) > state.elapsedMillis()
        ? Verdict.ignored(state, "no cut of " + event.job() + " has expired")
        : Verdict.accepted(RetentionRules.subsume(state, event.job()));
  }
}
