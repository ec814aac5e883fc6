package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.FailureInfo;
import io.cairn.coordinator.progress.FailingJob;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.process.text.PrivateText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the failures of a job for the HTTP API. */
final class FailureJson {
  private FailureJson() {}

  static FailureInfo.@Nullable Failing failing(JobState job, FailingJob failing) {
    return failing == FailingJob.NO
        ? null
        : new FailureInfo.Failing(FailingJob.operator(job), failing == FailingJob.RESTART_LOOP);
  }

  static List<FailureInfo> history(JobState job) {
    return job.counters().history().groups().stream().map(group -> group(job, group)).toList();
  }

  private static FailureInfo group(JobState job, Failure group) {
    boolean unmarked = !group.operator().isEmpty() && !PrivateText.isMarked(group.reason());
    return new FailureInfo(
        group.operator(),
        // A report may be proposed just before the cluster reaches the level that has marks.
        unmarked ? PrivateText.ofError(group.reason()) : ShownNames.in(job, group.reason()),
        group.trace(),
        group.count(),
        group.firstWallMillis(),
        group.recent().stream()
            .map(
                one ->
                    new FailureInfo.Occurrence(
                        one.wallMillis(), one.attempt().value(), one.task(), one.agent()))
            .toList());
  }
}
