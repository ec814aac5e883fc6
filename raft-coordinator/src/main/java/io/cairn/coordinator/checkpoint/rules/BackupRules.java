package io.cairn.coordinator.checkpoint.rules;

import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.state.Backups;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;

/** The rule that records the results of backups, so that every coordinator can report their age. */
final class BackupRules {
  private BackupRules() {}

  static Verdict ended(ClusterState state, CheckpointEvent.BackupEnded event) {
    JobState job = state.job(event.job());
    if (job == null) {
      return Verdict.notFound(state, "no " + event.job());
    }
    Backups backups = job.counters().backups().plus(event.succeeded(), state.wallMillis());
    return Verdict.accepted(state.with(job.withCounters(job.counters().withBackups(backups))));
  }
}
