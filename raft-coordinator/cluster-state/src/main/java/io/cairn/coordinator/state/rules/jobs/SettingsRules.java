package io.cairn.coordinator.state.rules.jobs;

import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Verdict;
import io.cairn.coordinator.state.rules.restores.RetentionRules;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.setting.SettingsChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The rules for a user's change of checkpoint settings, including pausing and resuming checkpoints.
 */
public final class SettingsRules {
  private SettingsRules() {}

  public static Verdict change(ClusterState state, JobEvent.SettingsChanged event) {
    JobState job = state.existing(event.job());
    if (job.status().isEnded()) {
      return Verdict.conflict(state, job.id() + " has ended: " + job.status());
    }
    if (event.who().isEmpty() || event.values().isEmpty()) {
      return Verdict.invalid(state, "a change of settings names who and at least one setting");
    }
    try {
      return ListOwners.after(
          change(state, job, event, job.schedule().with(event.values())), job, event);
    } catch (IllegalArgumentException outOfRange) {
      return Verdict.invalid(state, String.valueOf(outOfRange.getMessage()));
    }
  }

  /**
   * Applies the change. If it lowers the number of retained checkpoints, the surplus checkpoints
   * are dropped at once. If it lowers the number of allowed restarts, a restarting job may fail at
   * once.
   */
  private static Verdict change(
      ClusterState state, JobState job, JobEvent.SettingsChanged event, CheckpointSchedule wanted) {
    List<SettingsChange.Difference> differences = differences(job.schedule(), wanted);
    if (differences.isEmpty()) {
      return Verdict.accepted(state);
    }
    Verdict refusal = WithoutCheckpoints.refusal(state, job.spec().graph(), wanted.policy());
    if (refusal != null) {
      return refusal;
    }
    boolean begins =
        job.schedule().mode() != CheckpointSchedule.Mode.ON
            && wanted.mode() == CheckpointSchedule.Mode.ON;
    CheckpointSchedule now =
        begins ? wanted.begun(state.elapsedMillis(), job.id(), job.attemptNumber()) : wanted;
    SettingsChange change =
        new SettingsChange(
            state.settings().last() + 1,
            job.id(),
            event.requestId(),
            event.who(),
            event.wallMillis(),
            differences);
    ClusterState next =
        state.with(job.withSchedule(now)).withSettings(state.settings().plus(change));
    next = RetentionRules.subsume(next, job.id());
    return Verdict.accepted(JobRules.giveUpIfExhausted(next, job.id()), change.number());
  }

  private static List<SettingsChange.Difference> differences(
      CheckpointSchedule before, CheckpointSchedule after) {
    SortedMap<Setting, Long> old = before.settings();
    List<SettingsChange.Difference> differences = new ArrayList<>();
    for (Map.Entry<Setting, Long> entry : after.settings().entrySet()) {
      long from = old.getOrDefault(entry.getKey(), 0L);
      if (from != entry.getValue()) {
        differences.add(new SettingsChange.Difference(entry.getKey(), from, entry.getValue()));
      }
    }
    return differences;
  }
}
