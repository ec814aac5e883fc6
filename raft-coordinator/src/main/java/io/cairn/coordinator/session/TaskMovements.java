package io.cairn.coordinator.session;

import io.cairn.coordinator.movement.TaskFigures;
import io.cairn.coordinator.movement.TaskHealth;
import io.cairn.process.ShortLine;
import io.cairn.protocol.v1.InputTrouble;
import io.cairn.protocol.v1.RecordTally;
import io.cairn.protocol.v1.SinkDelivery;
import io.cairn.protocol.v1.TaskMovement;

/** What a heartbeat says of a task, as the coordinator knows it. */
final class TaskMovements {
  /** Agents send no longer texts; the leader's memory is bounded also if one does. */
  private static final int MAX_CHARS = 300;

  private TaskMovements() {}

  /** Throws {@link IllegalArgumentException} where no agent of ours says such a thing. */
  static TaskFigures figures(TaskMovement task) {
    TaskFigures.Doing doing =
        switch (task.getDoing()) {
          case DOING_WORKING -> TaskFigures.Doing.WORKING;
          case DOING_BLOCKED -> TaskFigures.Doing.BLOCKED;
          case DOING_IDLE, UNRECOGNIZED -> TaskFigures.Doing.IDLE;
        };
    return new TaskFigures(
        task.getAttempt(),
        task.getRead(),
        task.getEmitted(),
        task.getBusyMillis(),
        task.getBlockedMillis(),
        task.getIdleMillis(),
        new TaskFigures.Still(task.getStillMillis(), doing, task.getLongestMillis()),
        task.hasInput()
            ? new TaskFigures.Input(task.getInput().getRead(), task.getInput().getLeft())
            : null,
        task.hasTime()
            ? new TaskFigures.Time(
                task.getTime().getMillis(),
                task.getTime().getHeldBy() - 1,
                task.getTime().getPart(),
                task.getTime().getIdle(),
                task.getTime().getFutureAllowed())
            : null,
        task.getQueuePercent(),
        health(task));
  }

  private static TaskHealth health(TaskMovement task) {
    InputTrouble trouble = task.getInputTrouble();
    TaskHealth health =
        new TaskHealth(
            task.hasDelivery() ? delivery(task.getDelivery()) : null,
            task.hasInputTrouble()
                ? new TaskHealth.InputTrouble(line(trouble.getWhy()), trouble.getForMillis())
                : null,
            tally(task.getLate()),
            tally(task.getFuture()),
            tally(task.getBad()),
            task.getWatermarkHeldMillis());
    return health.equals(TaskHealth.NONE) ? TaskHealth.NONE : health; // most tasks share it
  }

  private static TaskHealth.Delivery delivery(SinkDelivery told) {
    return new TaskHealth.Delivery(
        line(told.getStore()),
        told.getWaitingMillis(),
        told.getPausedMillis(),
        told.getWaitingBytes(),
        told.getDeliveredRecords(),
        line(told.getLastError()));
  }

  private static TaskHealth.Tally tally(RecordTally told) {
    return told.getTotal() <= 0
        ? TaskHealth.Tally.NONE
        : new TaskHealth.Tally(told.getTotal(), told.getAgoMillis());
  }

  private static String line(String text) {
    return ShortLine.cut(ShortLine.first(text), MAX_CHARS);
  }
}
