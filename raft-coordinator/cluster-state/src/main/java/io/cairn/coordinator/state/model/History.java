package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.JobId;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * The ended checkpoints (SUBSUMED, ABORTED or DISCARDED) of all jobs, in the order in which they
 * have ended. Each of them has a summary in the replicated state. The newer ones also keep one row
 * of details for each task.
 *
 * <p>The history is derived from the jobs and from the format level, which is the version of the
 * stored formats that the cluster uses. So it is neither hashed nor stored in Raft snapshots.
 *
 * <p>Each job keeps its newest {@link #EACH_JOB} ended checkpoints, whatever other jobs do. Of the
 * remaining ended checkpoints, the cluster keeps {@link #MAX_OTHERS}. With {@code
 * ClusterLimits.USUAL.jobs()} jobs, there are at most 1,000 x 20 + 1,000 = 21,000 summaries.
 * Depending on the length of its abort reason, a summary takes 0.4 to 0.8 KB in memory and 0.05 to
 * 0.55 KB in a snapshot. The totals are 8 to 17 MB in memory and 1 to 12 MB in a snapshot.
 *
 * @param ofEachJob how many checkpoints each job always keeps; 0 if the format level is below
 *     {@link SinceLevel#HISTORY_OF_EACH_JOB}
 * @param others the checkpoints that may be forgotten, oldest first
 * @param detailed the checkpoints that still have their per-task rows, with the number of rows
 * @param size the number of all ended checkpoints
 * @param rows the total number of per-task rows
 */
public record History(
    int ofEachJob,
    TreePMap<Entry, Entry> others,
    TreePMap<Entry, Integer> detailed,
    int size,
    long rows) {
  /**
   * How many ended checkpoints each job keeps. This is enough for a user to see whether a problem
   * with checkpoints is new.
   */
  public static final int EACH_JOB = 20;

  /**
   * The maximum number of summaries that the cluster keeps in addition to the {@link #EACH_JOB}
   * newest of each job.
   */
  public static final int MAX_OTHERS = 1_000;

  /** So many aborted checkpoints of a job stay while newer completed ones are forgotten. */
  public static final int ABORTED_OF_A_JOB = 100;

  /**
   * The maximum number of per-task rows of ended checkpoints in the cluster. They take about 10 MB.
   */
  public static final int MAX_ROWS = 20_000;

  /** Identifies an ended checkpoint. Entries are ordered by the time of their end. */
  public record Entry(long endedElapsedMillis, JobId job, CheckpointId checkpoint)
      implements Comparable<Entry> {
    public static Entry of(JobId job, CheckpointState checkpoint) {
      return new Entry(checkpoint.endedElapsedMillis(), job, checkpoint.id());
    }

    @Override
    public int compareTo(Entry other) {
      int byTime = Long.compare(endedElapsedMillis, other.endedElapsedMillis);
      if (byTime != 0) {
        return byTime;
      }
      int byJob = job.compareTo(other.job);
      return byJob != 0 ? byJob : checkpoint.compareTo(other.checkpoint);
    }
  }

  /** Returns the empty history of a cluster with this format level. */
  public static History empty(int formatLevel) {
    int ofEachJob = formatLevel < SinceLevel.HISTORY_OF_EACH_JOB ? 0 : EACH_JOB;
    return new History(ofEachJob, TreePMap.empty(), TreePMap.empty(), 0, 0);
  }

  /** Adds all ended checkpoints of a job that is not in the history yet. */
  public History plusJob(JobState job) {
    History next = this;
    int newer = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().hasEnded()) {
        Entry entry = Entry.of(job.id(), checkpoint);
        next = next.plus(entry, checkpoint.tasks().size());
        next = ++newer > ofEachJob ? next.releasing(entry) : next;
      }
    }
    return next;
  }

  /**
   * Adds a checkpoint that has just ended. Only a job's newest {@link #EACH_JOB} ended checkpoints
   * are protected from being forgotten. So the oldest protected checkpoint may now lose its
   * protection. If the added checkpoint is even older, the added one stays unprotected instead.
   * Finding the affected checkpoint takes about 20 steps, and is done once for each added
   * checkpoint.
   *
   * @param notYet the checkpoints that have ended in the same step, and are added after this one
   */
  public History plus(JobState job, CheckpointState terminal, Predicate<CheckpointId> notYet) {
    Entry entry = Entry.of(job.id(), terminal);
    History next = plus(entry, terminal.tasks().size());
    if (ofEachJob == 0) {
      return next.releasing(entry);
    }
    int newer = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().hasEnded() && !notYet.test(checkpoint.id()) && ++newer > ofEachJob) {
        boolean older = terminal.id().compareTo(checkpoint.id()) < 0;
        return next.releasing(older ? entry : Entry.of(job.id(), checkpoint));
      }
    }
    return next;
  }

  private History plus(Entry entry, int rowCount) {
    return new History(
        ofEachJob,
        others,
        rowCount == 0 ? detailed : detailed.plus(entry, rowCount),
        size + 1,
        rows + rowCount);
  }

  private History releasing(Entry entry) {
    return new History(ofEachJob, others.plus(entry, entry), detailed, size, rows);
  }

  public History withoutRows(Entry entry) {
    int rowCount = detailed.getOrDefault(entry, 0);
    return new History(ofEachJob, others, detailed.minus(entry), size, rows - rowCount);
  }

  /** Removes one checkpoint. */
  public History minus(Entry entry) {
    History trimmed = withoutRows(entry);
    return new History(ofEachJob, others.minus(entry), trimmed.detailed, size - 1, trimmed.rows);
  }

  /** Removes all checkpoints of a job. */
  public History minusJob(JobState job) {
    History next = this;
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      next = checkpoint.status().hasEnded() ? next.minus(Entry.of(job.id(), checkpoint)) : next;
    }
    return next;
  }
}
