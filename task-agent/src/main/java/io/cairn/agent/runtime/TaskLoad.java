package io.cairn.agent.runtime;

import io.cairn.agent.task.ChainWatermark;
import io.cairn.api.InputProgress;
import org.jspecify.annotations.Nullable;

/**
 * What a running task has done since it began to process, and what it has spent its time on. The
 * three parts are all of it.
 *
 * @param number in the job
 * @param task as {@code operator/instance}
 * @param read records; 0 for a source
 * @param emitted records
 * @param busyNanos processing, and taking snapshots
 * @param backPressuredNanos waiting until a receiver takes more
 * @param idleNanos waiting for input
 * @param input of a source, where it knows how far it is
 * @param time of its stream, where that has one
 * @param queuePercent of the buffers that may wait for it; 0 where no channel leads to it
 */
public record TaskLoad(
    long jobId,
    int number,
    String task,
    long read,
    long emitted,
    long busyNanos,
    long backPressuredNanos,
    long idleNanos,
    @Nullable InputProgress input,
    @Nullable StreamClock time,
    int queuePercent) {

  /**
   * How far the time of the task's stream has come.
   *
   * @param heldBy the number of the task that has promised the least; -1: itself
   */
  public record StreamClock(ChainWatermark reached, int heldBy) {}
}
