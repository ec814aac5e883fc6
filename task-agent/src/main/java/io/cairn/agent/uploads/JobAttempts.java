package io.cairn.agent.uploads;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RegionAttempt;

/**
 * Reads from a job view which attempts of the job are still running. This class has no side
 * effects.
 *
 * <p>A job view is the message in which the leading coordinator tells the agents the current state
 * of a job. Several attempts may run at once, because failover regions restart independently.
 */
public final class JobAttempts {
  private JobAttempts() {}

  /**
   * Returns whether the attempt is over, so that the reports and files of its tasks no longer
   * count.
   */
  public static boolean isOver(JobView view, long attempt) {
    return view.getEnded()
        || (attempt < view.getAttempt()
            && (view.getWholeAttempt() == 0
                || (attempt != view.getWholeAttempt()
                    && view.getPartsList().stream()
                        .noneMatch(region -> region.getAttempt() == attempt))));
  }

  /** Returns the oldest attempt that may still be running. */
  public static long oldest(JobView view) {
    return view.getWholeAttempt() == 0 ? view.getAttempt() : view.getWholeAttempt();
  }

  /**
   * Returns whether the tasks of this failover region may run, given the attempt in which they were
   * started.
   */
  public static boolean mayRun(JobView view, int region, long attempt) {
    if (view.getEnded() || attempt > view.getAttempt()) {
      return !view.getEnded();
    }
    for (RegionAttempt one : view.getPartsList()) {
      if (one.getPart() == region) {
        return one.getAttempt() == attempt && !one.getHalted() && !view.getHalted();
      }
    }
    return attempt == oldest(view) && !view.getHalted();
  }
}
