package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobInfo;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import org.jspecify.annotations.Nullable;

/** Describes for the HTTP API why a job is about to end. */
final class StopJson {
  private StopJson() {}

  /** Returns null if the job has ended, or is not about to. */
  static JobInfo.@Nullable Stop of(JobState job) {
    if (job.status().isEnded() || !job.isStopping()) {
      return null;
    }
    JobSavepoints.Stop stop = job.savepoints().stop();
    return stop != null
        ? new JobInfo.Stop("SAVEPOINT", stop.who())
        : new JobInfo.Stop(job.draining() ? "DRAIN" : "END_OF_INPUT", "");
  }
}
