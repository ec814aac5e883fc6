package io.cairn.agent.task.exchange;

/**
 * Metrics of one task's barrier alignment, which is the wait until a checkpoint's barrier has
 * arrived on all input channels.
 *
 * @param nanos the time from the first barrier to the last one
 * @param bytes the size of the records that the task read during that time from the channels whose
 *     barrier had not arrived yet
 * @param inFlightBytes the size in bytes of the in-flight records that an unaligned checkpoint
 *     stores in the snapshot
 */
public record Alignment(long nanos, long bytes, long inFlightBytes) {
  /** The metrics of a task that did not wait for any barrier, such as a source. */
  public static final Alignment NONE = new Alignment(0, 0, 0);
}
