package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.SavepointInfo;
import java.util.Optional;

/**
 * The checkpoint or savepoint from which the next job of a name would continue, after the last job
 * of that name has ended.
 *
 * @param jobRoot the directory to which the paths of its segments are relative
 */
record LastState(String jobRoot, String directory) {
  private static final int NOT_FOUND = 404;

  /**
   * Returns the state of an ended job, or nothing if the cluster has none that can be continued.
   */
  static Optional<LastState> of(AdminClient cluster, JobInfo job) throws InterruptedException {
    JobInfo.Origin origin = job.origin();
    if (job.lastCompleted() > 0) {
      return find(cluster, job.id(), job.lastCompleted(), !job.beginsAgain());
    }
    // A job without a checkpoint of its own continues from where it began.
    return origin == null || origin.store() != null
        ? Optional.empty()
        : find(cluster, origin.jobId(), origin.checkpointId(), true);
  }

  private static Optional<LastState> find(
      AdminClient cluster, long job, long id, boolean checkpointsHoldState)
      throws InterruptedException {
    CheckpointInfo checkpoint;
    try {
      for (SavepointInfo savepoint : cluster.job(job).savepoints()) {
        if (savepoint.checkpointId() == id
            && savepoint.path().startsWith("jobs/" + job + "/")
            && savepoint.state().equals("COMPLETED")) {
          return Optional.of(new LastState(savepoint.path(), savepoint.path()));
        }
      }
      checkpoint = cluster.job(job).checkpoint(id);
    } catch (AdminException e) {
      if (e.status() == NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
    return checkpointsHoldState
            && checkpoint.state().equals("COMPLETED")
            && !checkpoint.kind().equals("FINAL")
        ? Optional.of(new LastState("jobs/" + job, "jobs/" + job + "/checkpoints/" + id))
        : Optional.empty();
  }
}
