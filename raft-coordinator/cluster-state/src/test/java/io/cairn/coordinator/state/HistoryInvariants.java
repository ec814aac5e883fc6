package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;
import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;

/** History is bounded, and from the third format level on each job keeps its newest ones. */
final class HistoryInvariants {
  private HistoryInvariants() {}

  static void check(ClusterState before, ClusterState after) {
    History history = after.history();
    if (same(before.history(), history)) {
      return;
    }
    require(history.rows() <= History.MAX_ROWS, "too many history rows");
    require(
        history.others().size() <= History.MAX_OTHERS + 4 * after.jobs().size(),
        "too many summaries");
    for (JobState job : after.jobs().values()) {
      JobState old = before.job(job.id());
      if (old != null && !same(old, job) && after.members().format() >= 3) {
        checkKept(old, job);
      }
    }
  }

  private static void checkKept(JobState old, JobState job) {
    for (CheckpointState gone : old.checkpoints().values()) {
      if (!job.checkpoints().all().contains(gone.id())) {
        int newer = 0;
        for (CheckpointState later : job.checkpoints().since(gone.id())) {
          newer += later.status().hasEnded() ? 1 : 0;
        }
        require(newer >= 20, gone.id() + " of " + job.id() + " is gone, and " + newer + " follow");
      }
    }
  }
}
