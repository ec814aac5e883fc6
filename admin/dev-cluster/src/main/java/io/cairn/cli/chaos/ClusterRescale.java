package io.cairn.cli.chaos;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import java.util.Map;

/** Rescales a job once during a run on the cluster, and notices whether that has taken effect. */
final class ClusterRescale {
  private final Map<String, Integer> wanted;
  private final long dueMillis;
  private boolean asked;
  private boolean done;

  /**
   * Plans the rescale.
   *
   * @param wanted the new parallelism of some operators; if it is empty, the job is not rescaled
   * @param dueMillis the time of the rescale, counted from the job's submission
   */
  ClusterRescale(Map<String, Integer> wanted, long dueMillis) {
    this.wanted = wanted;
    this.dueMillis = dueMillis;
  }

  /**
   * Asks for the rescale if it is due.
   *
   * @param job the job as the cluster has just described it
   * @param millis the time since the job's submission
   */
  void step(AdminClient client, JobInfo job, long millis) throws InterruptedException {
    if (wanted.isEmpty()) {
      return;
    }
    done =
        asked
            && job.rescale() == null
            && job.parallelism().entrySet().containsAll(wanted.entrySet());
    if (!asked && millis >= dueMillis && job.state().equals("RUNNING")) {

      try {
        client.job(job.id()).rescale(wanted);
        asked = true;
      } catch (AdminException e) {
        // The cluster refuses to rescale a job that is ending. The run then has no rescale.
        asked = !e.isRetryable();
      }
    }
  }

  /** Returns whether the job has run with the new parallelism. */
  boolean isDone() {
    return done;
  }
}
