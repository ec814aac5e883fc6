package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Locale;

/**
 * The checkpoint interval of a job and its two consequences: the overhead of the checkpoints, and
 * the amount of input that is processed again after a failure. The values are computed from the
 * metrics of the last checkpoints. Those metrics are in the log, so every leader gets the same
 * result.
 *
 * <p>A user may set a limit for each consequence. The overhead goal limits the first, and the
 * recovery goal limits the second. A job without a goal keeps its configured interval. For a job
 * with a goal, this class first computes the interval that minimises the total time spent on
 * checkpoints and on reprocessing after failures (J. W. Young, 1974; J. T. Daly, 2006). That
 * interval is then adjusted to meet the goals. If the two goals conflict, the recovery goal wins.
 *
 * <p>A commit goal limits how long a record waits for its commit. The leader chooses the interval
 * for it from the measured waits, and writes that to the log. Only a recovery goal can shorten that
 * interval.
 *
 * @param everyMillis the time from one request to the next, assuming that checkpoints take as long
 *     as the recent ones
 * @param replayMillis the maximum time span of input that is processed again after a failure, under
 *     the same assumption
 * @param costPercent the share of the job's time that checkpoints cost
 * @param measured whether a completed checkpoint was available to measure
 * @param summary a summary in one line, with the reason for the interval
 */
public record Pace(
    long everyMillis, long replayMillis, double costPercent, boolean measured, String summary) {
  /** The number of recent checkpoints from which the next one's duration is estimated. */
  private static final int RECENT = 5;

  private static final long FIRST_MILLIS = 10_000;
  private static final long LONGEST_MILLIS = 3_600_000;

  /**
   * The interval is at least this many times a checkpoint's duration, unless the recovery goal
   * needs a shorter one.
   */
  private static final int REST = 10;

  private static final long SHORTEST_MILLIS = 100;

  /**
   * The minimum cost that is assumed for a checkpoint. The measured cost is too low, because tasks
   * do not measure the work of the coordinators and the blob store.
   */
  private static final double LEAST_COST_MILLIS = 1;

  /**
   * A safety margin that is added to the expected duration of the next checkpoint. It is needed
   * because state and load may grow between two checkpoints, and a machine may be busy.
   */
  private static final long RESERVE_MILLIS = 250;

  /** The longest duration and the mean cost of the recently completed checkpoints. */
  private record Recent(int count, long millis, long costMicros) {
    static Recent of(JobState job) {
      int count = 0;
      long millis = 0;
      long cost = 0;
      for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
        if (checkpoint.wasCompleted() && checkpoint.kind().isProgress()) {
          millis = Math.max(millis, checkpoint.durationMillis());
          cost += checkpoint.tally().stats().costMicros();
          if (++count == RECENT) {
            break;
          }
        }
      }
      return new Recent(count, millis, count == 0 ? 0 : cost / count);
    }
  }

  /**
   * Returns the job's interval, with the resulting overhead and reprocessing. {@code elapsedMillis}
   * is the current time by the clock in the replicated state.
   */
  public static Pace of(JobState job, long elapsedMillis) {
    Recent recent = Recent.of(job);
    JobSettings policy = job.policy();
    long every = intervalMillis(job, recent, elapsedMillis);
    if (policy.concurrency() == 1) {
      every = Math.max(every, recent.millis + policy.get(Setting.MIN_PAUSE_MILLIS));
    }
    long replay = every + recent.millis;
    double cost = every == 0 ? 0 : recent.costMicros / 10.0 / every;
    long commitGoal = policy.get(Setting.COMMIT_GOAL_MILLIS);
    String summary =
        "every "
            + duration(every)
            + (commitGoal == 0 ? "" : ", for commits within " + duration(commitGoal));
    if (recent.count == 0) {
      return new Pace(every, replay, 0, false, summary + ", until the first one was measured");
    }
    return new Pace(
        every, replay, cost, true, summary + replay(policy, recent, replay) + cost(policy, cost));
  }

  /**
   * Returns the time from one checkpoint's request until the next checkpoint is due, assuming that
   * the earlier checkpoint has ended by then.
   */
  public static long intervalMillis(JobState job, long elapsedMillis) {
    return intervalMillis(job, Recent.of(job), elapsedMillis);
  }

  private static long intervalMillis(JobState job, Recent recent, long elapsedMillis) {
    JobSettings policy = job.policy();
    long commitGoal = policy.get(Setting.COMMIT_GOAL_MILLIS);
    if (commitGoal == 0) {
      return policy.hasGoal()
          ? chosen(job, recent, elapsedMillis)
          : policy.get(Setting.INTERVAL_MILLIS);
    }
    long forCommits = job.timings().intervalFor(commitGoal).orElse(policy.nominalIntervalMillis());
    return policy.get(Setting.RECOVERY_GOAL_MILLIS) == 0
        ? forCommits
        : Math.min(forCommits, chosen(job, recent, elapsedMillis));
  }

  private static long chosen(JobState job, Recent recent, long elapsedMillis) {
    JobSettings policy = job.policy();
    long goal = policy.get(Setting.RECOVERY_GOAL_MILLIS);
    if (recent.count == 0) {
      long first =
          policy.get(Setting.INTERVAL_MILLIS) == 0
              ? FIRST_MILLIS
              : policy.get(Setting.INTERVAL_MILLIS);
      return goal == 0 ? first : Math.min(first, goal / 2);
    }
    long next = recent.millis + recent.millis / 2 + RESERVE_MILLIS;
    long most = goal == 0 ? LONGEST_MILLIS : goal - next;
    long percent = policy.get(Setting.OVERHEAD_PERCENT);
    long least = percent == 0 ? 0 : recent.costMicros / 10 / percent;
    long best =
        best(
            Math.max(LEAST_COST_MILLIS, recent.costMicros / 1_000.0),
            (double) job.counters().failures().expectedMillis(elapsedMillis));
    long rested = Math.max(1_000, REST * recent.millis);
    return Math.max(SHORTEST_MILLIS, Math.min(most, Math.max(rested, Math.max(best, least))));
  }

  /**
   * Returns Daly's estimate of the best time from the start of one checkpoint to the start of the
   * next.
   */
  private static long best(double costMillis, double betweenFailures) {
    double ratio = costMillis / (2 * betweenFailures);
    return ratio >= 1
        ? (long) (betweenFailures + costMillis)
        : (long)
            (Math.sqrt(2 * costMillis * betweenFailures) * (1 + Math.sqrt(ratio) / 3 + ratio / 9));
  }

  private static String replay(JobSettings policy, Recent recent, long replay) {
    long goal = policy.get(Setting.RECOVERY_GOAL_MILLIS);
    if (goal > 0 && replay > goal) {
      return ": replay up to %s, not %s, as a checkpoint takes %s"
          .formatted(duration(replay), duration(goal), duration(recent.millis));
    }
    return ": replay ≤ " + duration(goal > 0 ? goal : replay);
  }

  private static String cost(JobSettings policy, double cost) {
    long goal = policy.get(Setting.OVERHEAD_PERCENT);
    String shown = cost < 0.1 ? "under 0.1" : String.format(Locale.ROOT, "%.1f", cost);
    return "; costs " + shown + " %" + (goal > 0 && cost > goal ? ", not " + goal + " %" : "");
  }

  private static String duration(long millis) {
    if (millis < 1_000) {
      return millis + " ms";
    }
    if (millis < 10_000 && millis % 1_000 >= 100) {
      return String.format(Locale.ROOT, "%.1f s", Math.floor(millis / 100.0) / 10);
    }
    return millis < 120_000 ? millis / 1_000 + " s" : millis / 60_000 + " min";
  }
}
