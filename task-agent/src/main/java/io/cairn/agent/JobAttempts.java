package io.cairn.agent;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RegionAttempt;

/**
 * Which attempts of a job go on, as its view says: parts of a job that exchange no records begin
 * anew apart from each other, so there may be several. Pure.
 */
public final class JobAttempts {
  private JobAttempts() {}

  /** Whether nothing that tasks of this attempt say or keep counts any more. */
  public static boolean isOver(JobView view, long attempt) {
    return view.getEnded()
        || (attempt < view.getAttempt()
            && (view.getWholeAttempt() == 0
                || (attempt != view.getWholeAttempt()
                    && view.getPartsList().stream()
                        .noneMatch(part -> part.getAttempt() == attempt))));
  }

  /** All before this one are over. */
  public static long oldest(JobView view) {
    return view.getWholeAttempt() == 0 ? view.getAttempt() : view.getWholeAttempt();
  }

  /** Whether the tasks of a part may run that began with this attempt. */
  public static boolean mayRun(JobView view, int part, long attempt) {
    if (view.getEnded() || attempt > view.getAttempt()) {
      return !view.getEnded();
    }
    for (RegionAttempt one : view.getPartsList()) {
      if (one.getPart() == part) {
        return one.getAttempt() == attempt && !one.getHeld() && !view.getHeld();
      }
    }
    return attempt == oldest(view) && !view.getHeld();
  }
}
