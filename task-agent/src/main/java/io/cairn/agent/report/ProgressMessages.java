package io.cairn.agent.report;

import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskHealth;
import io.cairn.agent.runtime.TaskLoad;
import io.cairn.api.InputProgress;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.ShortLine;
import io.cairn.protocol.v1.InputLeft;
import io.cairn.protocol.v1.InputTrouble;
import io.cairn.protocol.v1.RecordTally;
import io.cairn.protocol.v1.SinkDelivery;
import io.cairn.protocol.v1.SinkWaits;
import io.cairn.protocol.v1.TaskActivity;
import io.cairn.protocol.v1.WatermarkValues;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Builds the message that reports a running task's progress to the coordinators. */
public final class ProgressMessages {
  /**
   * The maximum length of the name of the external system that a sink writes to. It is chosen so
   * that a heartbeat fits into a frame of 4 MiB. Each sink reports this name and an error of up to
   * 300 characters, at up to 3 bytes per character. So {@link ProgressToReport#MOST} sinks take at
   * most 2.7 MB.
   */
  private static final int MAX_STORE_CHARS = 150;

  /** A task with sources and sinks reports no store, so their names may take the same room. */
  private static final int MAX_ENDPOINTS = 8;

  private static final int MAX_ENDPOINT_CHARS = 50;

  private static final int MAX_METHOD_CHARS = 120;

  private ProgressMessages() {}

  public static TaskActivity of(
      io.cairn.agent.runtime.TaskActivity task, long attempt, Optional<SinkWaits> waits) {
    TaskLoad load = task.load();
    TaskActivity.Builder message =
        TaskActivity.newBuilder()
            .setJobId(load.jobId())
            .setAttempt(attempt)
            .setTask(load.number())
            .setRead(load.read())
            .setEmitted(load.emitted())
            .setBusyMillis(millis(load.busyNanos()))
            .setBlockedMillis(millis(load.backPressuredNanos()))
            .setIdleMillis(millis(load.idleNanos()))
            .setStillMillis(millis(task.stillNanos()))
            .setLongestMillis(millis(task.longestNanos()))
            .setStuckMillis(millis(task.stuck().nanos()))
            .setStuckIn(ShortLine.cut(task.stuck().method(), MAX_METHOD_CHARS))
            .setQueuePercent(load.queuePercent())
            .setDoing(
                switch (task.doing()) {
                  case IDLE -> TaskActivity.Doing.DOING_IDLE;
                  case WORKING -> TaskActivity.Doing.DOING_WORKING;
                  case BLOCKED -> TaskActivity.Doing.DOING_BLOCKED;
                  case CALLING -> TaskActivity.Doing.DOING_CALLING;
                });
    InputProgress input = load.input();
    if (input != null) {
      message.setInput(InputLeft.newBuilder().setRead(input.read()).setLeft(input.left()));
    }
    TaskLoad.TaskWatermark time = load.time();
    if (time != null) {
      message.setTime(
          WatermarkValues.newBuilder()
              .setMillis(time.reached().millis())
              .setHeldBy(time.heldBy() + 1)
              .setPart(time.reached().split())
              .setIdle(time.reached().idle())
              .setFutureAllowed(time.reached().maxAheadMillis() == Long.MAX_VALUE));
    }
    load.endpoints().stream()
        .limit(MAX_ENDPOINTS)
        .forEach(
            one ->
                message
                    .addEndpointsBuilder()
                    .setName(ShortLine.cut(one.name(), MAX_ENDPOINT_CHARS))
                    .setSink(one.isSink())
                    .setRecords(one.records()));
    add(task.health(), message);
    waits.ifPresent(message::setWaits);
    return message.build();
  }

  /**
   * Adds the task's health data to the message. Empty fields are left out, and for most tasks
   * nearly all fields are empty.
   */
  private static void add(TaskHealth health, TaskActivity.Builder message) {
    TaskHealth.Delivery delivery = health.delivery();
    if (delivery != null) {
      String error = PrivateText.cut(ShortLine.first(delivery.lastError()), OneLine.MAX_CHARS);
      message.setDelivery(
          SinkDelivery.newBuilder()
              .setStore(ShortLine.cut(delivery.store(), MAX_STORE_CHARS))
              .setWaitingMillis(millis(delivery.waitingNanos()))
              .setPausedMillis(millis(delivery.pausedNanos()))
              .setWaitingBytes(delivery.waitingBytes())
              .setDeliveredRecords(delivery.deliveredRecords())
              .setLastError(PrivateText.plain(error))
              .addAllPublicRanges(PrivateText.publicRanges(error)));
    }
    TaskHealth.InputTrouble trouble = health.inputTrouble();
    if (trouble != null) {
      message.setInputTrouble(
          InputTrouble.newBuilder()
              .setWhy(PrivateText.plain(trouble.why()))
              .addAllPublicRanges(PrivateText.publicRanges(trouble.why()))
              .setForMillis(millis(trouble.forNanos())));
    }
    add(health.late(), message::setLate);
    add(health.future(), message::setFuture);
    add(health.bad(), message::setBad);
    message.setWatermarkHeldMillis(millis(health.watermarkHeldNanos()));
  }

  private static void add(TaskHealth.Tally tally, Consumer<RecordTally> field) {
    if (tally.total() > 0) {
      field.accept(
          RecordTally.newBuilder()
              .setTotal(tally.total())
              .setAgoMillis(millis(tally.agoNanos()))
              .build());
    }
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
