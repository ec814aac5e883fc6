package io.cairn.agent.runtime;

import io.cairn.agent.task.time.ChainWatermark;
import io.cairn.api.InputProgress;
import io.cairn.api.bare.BareEndpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a running task since it began to process. The busy, backpressured and idle times
 * add up to that whole period.
 *
 * @param number the task's number in the job
 * @param task the task's name, as {@code operator/instance}
 * @param read the number of records read, which is 0 for a source
 * @param emitted the number of records emitted
 * @param busyNanos the time spent processing, taking snapshots, and waiting for asynchronous calls
 * @param callNanos the part of the busy time that was spent waiting for asynchronous calls
 * @param backPressuredNanos the time spent waiting until a receiver accepts more records
 * @param idleNanos the time spent waiting for input
 * @param input how far a source has read, or null if that is not known
 * @param time the task's watermark, or null if its stream has none
 * @param queuePercent how full the task's input queues are, or 0 if it has no input channels
 * @param endpoints the sources and sinks inside a bare operator
 */
public record TaskLoad(
    long jobId,
    int number,
    String task,
    long read,
    long emitted,
    long busyNanos,
    long callNanos,
    long backPressuredNanos,
    long idleNanos,
    @Nullable InputProgress input,
    @Nullable TaskWatermark time,
    int queuePercent,
    List<BareEndpoint> endpoints) {

  /**
   * The watermark of a task.
   *
   * @param heldBy the number of the upstream task with the lowest watermark, or -1 if no upstream
   *     task holds this task's watermark back
   */
  public record TaskWatermark(ChainWatermark reached, int heldBy) {}
}
