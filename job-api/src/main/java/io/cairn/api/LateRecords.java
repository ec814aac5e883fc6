package io.cairn.api;

import java.time.Instant;
import java.util.Optional;

/**
 * Handles the records that come too late for a window or a join. They go to the side output that
 * the job has chosen for them. If there is no such side output, they are counted, and go to the
 * job's dead-letter sink if the job has one. Only the task's thread may use this class.
 */
final class LateRecords {
  private final TaskMetrics.Counter counter;
  private final boolean hasDeadLetterSink;

  LateRecords(TaskContext context) {
    this.counter = context.metrics().counter("late_records");
    this.hasDeadLetterSink = context.hasDeadLetterSink();
  }

  <T> void add(T record, long timestampMillis, Optional<SideOutput<T>> side, Output<?> out)
      throws Exception {
    if (side.isPresent()) {
      out.emit(side.get(), record);
      return;
    }
    counter.increment();
    if (hasDeadLetterSink) {
      String reason =
          "the record came too late: the watermark had passed its timestamp "
              + Instant.ofEpochMilli(timestampMillis);
      out.emit(
          DeadLetter.OUTPUT,
          DeadLetter.of(DeadLetter.Kind.LATE, "", String.valueOf(record), reason));
    }
  }
}
