package io.cairn.coordinator.progress;

import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import java.util.Comparator;
import java.util.List;

/**
 * Says whether a job's failures are a matter of the present. A job in a restart loop is RUNNING for
 * much of the time, and may even complete checkpoints, so its status does not tell.
 */
public enum FailingJob {
  /** The job has not failed, has recovered, or has ended without a failure. */
  NO,

  /** The job does not run because of its last failure. */
  DOWN,

  /** Each of the job's last attempts has failed soon, and the present one has not outlived them. */
  RESTART_LOOP;

  /** An attempt that has run for longer than this is not part of a loop. */
  private static final long SHORT_RUN_MILLIS = 600_000;

  /**
   * A loop is over when an attempt has run twice as long as those that failed, and at least this
   * long. A source may need several seconds to reach the record at which the job fails.
   */
  private static final long RECOVERED_MILLIS = 30_000;

  /** So many failures without a checkpoint are a loop, even if no task has reported them. */
  private static final int FAILURES_IN_ROW = 3;

  /** Judges a job at a time in milliseconds since 1970. */
  public static FailingJob of(JobState job, long wallMillis) {
    JobStatus status = job.status();
    if (status == JobStatus.FAILED || status == JobStatus.HELD) {
      return DOWN;
    }
    boolean inRow = job.budget().failuresInRow() >= FAILURES_IN_ROW;
    if (status.isEnded() || (job.counters().history().groups().isEmpty() && !inRow)) {
      return NO;
    }
    List<Failure.Occurrence> all = newestFirst(job);
    // An attempt that ends without a failure, as in a rescale or an upgrade, ends the loop.
    boolean current =
        !all.isEmpty()
            && job.attemptNumber().value() - all.get(0).attempt().value() <= 1
            && job.versions().of(all.get(0).attempt()) == null;
    long last = current ? shortRun(all, all.get(0).attempt().value()) : -1;
    long before = current ? shortRun(all, all.get(0).attempt().value() - 1) : -1;
    boolean runs = status == JobStatus.RUNNING || status == JobStatus.STOPPING;
    // A date far ahead comes from a clock that was wrong, and is no sign of a recent start.
    long runsFor = runs ? Math.abs(wallMillis - job.counters().statusSinceWallMillis()) : 0;
    if ((inRow || (last >= 0 && before >= 0))
        && runsFor <= Math.max(RECOVERED_MILLIS, 2 * Math.max(last, before))) {
      return RESTART_LOOP;
    }
    return !runs && current && job.budget().failuresInRow() > 0 ? DOWN : NO;
  }

  private static List<Failure.Occurrence> newestFirst(JobState job) {
    return job.counters().history().groups().stream()
        .flatMap(group -> group.recent().stream())
        .sorted(Comparator.comparingLong(one -> -one.attempt().value()))
        .toList();
  }

  /** Returns how long an attempt ran until a task failed, or -1 if none failed soon. */
  private static long shortRun(List<Failure.Occurrence> all, long attempt) {
    long millis =
        all.stream()
            .filter(one -> one.attempt().value() == attempt && !one.task().isEmpty())
            .mapToLong(Failure.Occurrence::ranMillis)
            .max()
            .orElse(-1);
    return millis <= SHORT_RUN_MILLIS ? millis : -1;
  }

  /** Returns the operator of the job's last failure, or an empty string if no task has failed. */
  public static String operator(JobState job) {
    List<Failure> groups = job.counters().history().groups();
    return groups.isEmpty() ? "" : groups.get(0).operator();
  }

  /** Describes the job in one line, which takes the place of the line about its progress. */
  public String text(JobState job) {
    String operator = operator(job);
    if (this == RESTART_LOOP) {
      return "it is in a restart loop"
          + (operator.isEmpty() ? "" : ": " + operator + " keeps failing");
    }
    return "it does not run, because " + (operator.isEmpty() ? "it" : operator) + " has failed";
  }
}
