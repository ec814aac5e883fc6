package io.cairn.agent.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether new reports must be sent at once, or can wait for later ones. Only the session's
 * thread may use this class.
 *
 * <p>A task reports LOCAL when its snapshot is durable on the agent's disk. Once all of the agent's
 * tasks have reported LOCAL, the checkpoint survives the loss of the agent's process. The
 * checkpoint can complete once all tasks have sent their acks. In both cases, one task's report
 * changes nothing until the last task has reported too. So this class counts the reports, and
 * treats only the last one as urgent.
 */
final class ReportUrgency {

  /**
   * The maximum number of counters; there is one for each stage of each checkpoint. Beyond this
   * limit, the oldest counter is dropped. That only delays the last report of its checkpoint until
   * the next heartbeat.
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
