package io.cairn.agent.channel;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a channel within the cluster.
 *
 * @param attempt the number of the job's run, which grows with each restart; a receiver refuses
 *     channels of older attempts
 * @param edge the index of the edge in the job's graph
 * @param fromTask the number of the sending task in the job
 * @param toTask the number of the receiving task in the job
 */
public record ChannelKey(long jobId, long attempt, int edge, int fromTask, int toTask) {

  /**
   * Returns a hash code that mixes the bits of all fields thoroughly. Two agents may share 160,000
   * channels of one job, and a Java record's default hash code would collide for many of them.
   */
  @Override
  public int hashCode() {
    long mixed = (jobId * 31 + attempt) * 31 + edge;
    mixed = (mixed * 0x9E3779B97F4A7C15L + fromTask) * 0x9E3779B97F4A7C15L + toTask;
    mixed *= 0x9E3779B97F4A7C15L;
    return (int) (mixed >>> 32);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ChannelKey key
        && key.jobId == jobId
        && key.attempt == attempt
        && key.edge == edge
        && key.fromTask == fromTask
        && key.toTask == toTask;
  }

  @Override
  public String toString() {
    return "job-%d/%d edge %d task %d to %d".formatted(jobId, attempt, edge, fromTask, toTask);
  }
}
