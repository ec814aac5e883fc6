package io.cairn.agent.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether new reports must be sent at once, or can wait for later ones. Only the session's
 * thread may use this class.
 *
 * <p>A checkpoint survives the loss of this agent's process once all its tasks have reported LOCAL,
 * and can complete once all have sent their acks. The report of one task changes nothing until the
 * last task has reported too. So this class counts the reports, and sends them with the last.
 */
final class ReportUrgency {

  /**
   * The limit on counts, beyond which the oldest is forgotten. The last report of a forgotten
   * checkpoint is only delayed until the next heartbeat.
   */
  private static final int MAX_COUNTED = 1_024;

  private final Map<Report.Stage, Integer> counts =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Report.Stage, Integer> eldest) {
          return size() > MAX_COUNTED;
        }
      };

  private final SessionListener agent;

  ReportUrgency(SessionListener agent) {
    this.agent = agent;
  }

  /** Counts new reports, and returns whether any of them must be sent at once. */
  boolean isUrgent(List<Report> reports) {
    boolean urgent = false;
    for (Report report : reports) {
      urgent |= report.stage().map(this::isLast).orElse(!report.canWait());
    }
    return urgent;
  }

  private boolean isLast(Report.Stage stage) {
    int count = counts.merge(stage, 1, Integer::sum);
    if (count < agent.tasksHere(stage.jobId(), stage.attempt())) {
      return false;
    }
    counts.remove(stage);
    return true;
  }
}
