package io.cairn.coordinator.state.rules.members;

import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.model.Backups;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Verdict;

/** The rule that records the results of backups, so that every coordinator can report their age. */
public final class BackupRules {
  private BackupRules() {}

  public static Verdict ended(ClusterState state, CheckpointEvent.BackupEnded event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.notFound(state, "no " + event.job());
    }
    Backups backups = job.counters().backups().plus(event.succeeded(), state.wallMillis());
    return Verdict.accepted(state.with(job.withCounters(job.counters().withBackups(backups))));
  }
}
