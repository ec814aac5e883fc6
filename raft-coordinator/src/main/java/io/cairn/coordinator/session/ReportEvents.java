package io.cairn.coordinator.session;

import com.google.protobuf.ByteString;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.AckRunCodec;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.sickness.WordedCauses;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.text.PrivateText;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.SinkCommitted;
import io.cairn.protocol.v1.TaskActive;
import io.cairn.protocol.v1.TaskStatusUpdate;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a report, which is a message from an agent, into events for the Raft log. The status
 * updates of tasks come first, then the checkpoint acks, and then the commits of sinks. This class
 * has no side effects.
 */
final class ReportEvents {
  private ReportEvents() {}

  /**
   * Returns the report's events, after checking every value.
   *
   * @param storeIsOut whether this coordinator cannot use the blob store at present
   * @throws IllegalArgumentException if a value is out of range, or if there are too many events
   */
  static List<Event> of(AgentReport report, boolean storeIsOut, int formatLevel) {
    checkCount(
        report.getStatusesCount()
            + report.getAcksCount()
            + report.getCommitsCount()
            + report.getActivityCount());
    List<Event> events = new ArrayList<>();
    for (TaskStatusUpdate status : report.getStatusesList()) {
      JobEvent.TaskStatusUpdate given = RecordCodec.decode(JobEvent.TaskStatusUpdate.class, status);
      boolean ends = given.phase() == TaskPhase.FAILED;
      boolean refused =
          status.hasOfStore()
              ? given.uploadRefused()
              : WordedCauses.isRefusedUpload(given.reason());
      events.add(
          marked(given, status, formatLevel)
              .with(ends ? SalvageWait.OFFERED : SalvageWait.NONE)
              .withCause(
                  blamesStore(given, status, storeIsOut),
                  refused && formatLevel >= SinceLevel.OUTCOMES));
    }
    for (CheckpointComplete ack : report.getAcksList()) {
      events.add(RecordCodec.decode(CheckpointEvent.CheckpointComplete.class, ack));
    }
    for (ByteString run : report.getAckRunsList()) {
      events.add(AckRunCodec.decode(run.toByteArray()));
      checkCount(Batch.count(events));
    }
    for (SinkCommitted commit : report.getCommitsList()) {
      events.add(RecordCodec.decode(CheckpointEvent.SinkCommitted.class, commit));
    }
    for (TaskActive active : report.getActivityList()) {
      events.add(RecordCodec.decode(CheckpointEvent.TaskActive.class, active));
    }
    checkCount(Batch.count(events));
    return events;
  }

  /**
   * Marks the private parts of the texts. Below the format level of the marks, a coordinator of an
   * older release may read the event. The reason is then stored as that release would store it.
   */
  private static JobEvent.TaskStatusUpdate marked(
      JobEvent.TaskStatusUpdate event, TaskStatusUpdate status, int formatLevel) {
    return formatLevel < SinceLevel.FAILURE_HISTORY
        ? event.withTexts(event.reason(), "")
        : event.withTexts(
            AgentTexts.error(status.getReason(), status.getPublicRangesList()),
            PrivateText.of(status.getTrace(), status.getTracePublicRangesList()));
  }

  /**
   * Returns whether a store is to blame for a failure. While the blob store is out, it is blamed
   * for every failure. A job's own client of that store may fail with any text, and no checkpoint
   * could give the job its restarts back.
   */
  private static boolean blamesStore(
      JobEvent.TaskStatusUpdate status, TaskStatusUpdate sent, boolean storeIsOut) {
    boolean told = sent.hasOfStore() ? sent.getOfStore() : WordedCauses.isOfStore(status.reason());
    return (status.phase() == TaskPhase.FAILED || status.phase() == TaskPhase.DECLINED)
        && (storeIsOut || told);
  }

  /** An agent that cannot use the blob store misses all its files, which proves no damage. */
  static Event withoutDamage(Event event) {
    return event instanceof JobEvent.TaskStatusUpdate status && status.phase() == TaskPhase.FAILED
        ? status.withCheckpoint(CheckpointId.NONE)
        : event;
  }

  private static void checkCount(int count) {
    if (count > Batch.MAX_EVENTS) {
      throw new IllegalArgumentException(
          "a report has " + count + " events, but the limit is " + Batch.MAX_EVENTS);
    }
  }
}
