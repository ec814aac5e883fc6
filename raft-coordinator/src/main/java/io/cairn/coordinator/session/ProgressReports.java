package io.cairn.coordinator.session;

import io.cairn.admin.answer.JobFlow.Endpoint;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.ShortLine;
import io.cairn.protocol.v1.InputTrouble;
import io.cairn.protocol.v1.RecordTally;
import io.cairn.protocol.v1.SinkDelivery;
import io.cairn.protocol.v1.TaskActivity;
import java.util.List;

/**
 * Converts the activity that a heartbeat reports for one task from its protobuf message into the
 * coordinator's own types.
 */
final class ProgressReports {
  /**
   * The maximum length of a text that is kept. Agents do not send longer texts, but the leader's
   * memory must stay bounded even if an agent does.
   */
  private static final int MAX_CHARS = 300;

  private static final int MAX_ENDPOINTS = 8;

  private ProgressReports() {}

  /**
   * Converts a task's report. It throws {@link IllegalArgumentException} if a value is out of
   * range.
   */
  static TaskCounters counters(TaskActivity task) {
    TaskCounters.Doing doing =
        switch (task.getDoing()) {
          case DOING_WORKING -> TaskCounters.Doing.WORKING;
          case DOING_BLOCKED -> TaskCounters.Doing.BLOCKED;
          case DOING_CALLING -> TaskCounters.Doing.CALLING;
          case DOING_IDLE, UNRECOGNIZED -> TaskCounters.Doing.IDLE;
        };
    return new TaskCounters(
        task.getAttempt(),
        task.getRead(),
        task.getEmitted(),
        task.getBusyMillis(),
        task.getBlockedMillis(),
        task.getIdleMillis(),
        new TaskCounters.Still(
            task.getStillMillis(),
            doing,
            task.getLongestMillis(),
            task.getStuckMillis(),
            line(task.getStuckIn())),
        task.hasInput()
            ? new TaskCounters.Input(task.getInput().getRead(), task.getInput().getLeft())
            : null,
        task.hasTime()
            ? new TaskCounters.Time(
                task.getTime().getMillis(),
                task.getTime().getHeldBy() - 1,
                task.getTime().getPart(),
                task.getTime().getIdle(),
                task.getTime().getFutureAllowed())
            : null,
        task.getQueuePercent(),
        health(task));
  }

  private static TaskHealth health(TaskActivity task) {
    InputTrouble trouble = task.getInputTrouble();
    TaskHealth health =
        new TaskHealth(
            task.hasDelivery() ? delivery(task.getDelivery()) : null,
            task.hasInputTrouble()
                ? new TaskHealth.InputTrouble(
                    marked(trouble.getWhy(), trouble.getPublicRangesList()), trouble.getForMillis())
                : null,
            tally(task.getLate()),
            tally(task.getFuture()),
            tally(task.getBad()),
            task.getWatermarkHeldMillis(),
            endpoints(task));
    // Most tasks have no problems, so they share one instance to save memory.
    return health.equals(TaskHealth.NONE) ? TaskHealth.NONE : health;
  }

  private static List<Endpoint> endpoints(TaskActivity task) {
    return task.getEndpointsList().stream()
        .limit(MAX_ENDPOINTS)
        .map(one -> new Endpoint(line(one.getName()), one.getSink(), one.getRecords()))
        .toList();
  }

  private static TaskHealth.Delivery delivery(SinkDelivery message) {
    return new TaskHealth.Delivery(
        line(message.getStore()),
        message.getWaitingMillis(),
        message.getPausedMillis(),
        message.getWaitingBytes(),
        message.getDeliveredRecords(),
        marked(message.getLastError(), message.getPublicRangesList()));
  }

  private static TaskHealth.Tally tally(RecordTally message) {
    return message.getTotal() <= 0
        ? TaskHealth.Tally.NONE
        : new TaskHealth.Tally(message.getTotal(), message.getAgoMillis());
  }

  private static String marked(String text, List<Integer> publicRanges) {
    return PrivateText.cut(ShortLine.first(AgentTexts.error(text, publicRanges)), MAX_CHARS);
  }

  private static String line(String text) {
    return ShortLine.cut(ShortLine.first(text), MAX_CHARS);
  }
}
