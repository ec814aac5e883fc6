package io.cairn.coordinator.protocol.snapshot;

import java.util.Arrays;

/**
 * The metrics of one task's snapshot, or the combined metrics of a whole checkpoint. For a
 * checkpoint, the three durations are maxima and the other values are sums.
 *
 * <p>A new metric must be added here, to its stored form in the codec, to the message {@code
 * SnapshotStats} in job.proto, and to the agent's code that measures it.
 *
 * @param alignMillis the time from the first barrier to the last
 * @param localMillis the duration of the local snapshot on the task's thread
 * @param uploadMillis the time from then until the snapshot was in the blob store
 * @param uploadedBytes the bytes that were written to the blob store
 * @param overtakenBytes the size of the in-flight records in an unaligned checkpoint; not part of
 *     the replicated state's hash
 * @param costMicros the estimated processing time that the job lost to the snapshot; not part of
 *     that hash either
 * @param barrierMillis the time from when the agent heard of the checkpoint until the task began
 *     its snapshot. It is not part of that hash, and its sum has no meaning.
 * @param underReplicatedFiles how many of the snapshot's files have fewer replicas than the store
 *     should keep
 * @param heldMillis the part of the local snapshot before the task passed the barrier on. It is not
 *     part of the hash, and its sum has no meaning.
 * @param storedAcks 1 if the ack is in a segment, or else 0
 * @param idleTasks 1 if nothing has happened at the task that needs a further checkpoint, or else 0
 */
public record SnapshotStats(
    long alignMillis,
    long localMillis,
    long uploadMillis,
    long uploadedBytes,
    long overtakenBytes,
    long costMicros,
    long barrierMillis,
    long underReplicatedFiles,
    long heldMillis,
    long storedAcks,
    long idleTasks) {
  /** The number of metrics. */
  public static final int COUNT = SnapshotStats.class.getRecordComponents().length;

  /**
   * The number of metrics that are durations; they are the first components of this Java record.
   * Durations are combined by taking their maximum, because tasks run in parallel.
   */
  private static final int TIMES = 3;

  /** The value in which all metrics are 0. */
  public static final SnapshotStats NONE = of();

  /** The value that counts one file which lacks replicas, and nothing else. */
  public static final SnapshotStats LACKING_FILE = of(0, 0, 0, 0, 0, 0, 0, 1);

  /** Raises negative values to 0. */
  public SnapshotStats {
    alignMillis = Math.max(0, alignMillis);
    localMillis = Math.max(0, localMillis);
    uploadMillis = Math.max(0, uploadMillis);
    uploadedBytes = Math.max(0, uploadedBytes);
    overtakenBytes = Math.max(0, overtakenBytes);
    costMicros = Math.max(0, costMicros);
    barrierMillis = Math.max(0, barrierMillis);
    underReplicatedFiles = Math.max(0, underReplicatedFiles);
    heldMillis = Math.max(0, heldMillis);
    storedAcks = Math.max(0, storedAcks);
    idleTasks = Math.max(0, idleTasks);
  }

  /** Creates an instance from values in the order of the components. Missing values are 0. */
  public static SnapshotStats of(long... values) {
    return StatsArrays.stats(Arrays.copyOf(values, COUNT));
  }

  /** Returns the values in the order of the components. */
  public long[] values() {
    return StatsArrays.values(this);
  }

  /**
   * Combines these metrics with those of other tasks. It takes the maximum of each duration, and
   * sums the other values.
   */
  public SnapshotStats and(SnapshotStats others) {
    long[] all = values();
    long[] more = others.values();
    for (int i = 0; i < COUNT; i++) {
      all[i] = i < TIMES ? Math.max(all[i], more[i]) : all[i] + more[i];
    }
    return StatsArrays.stats(all);
  }
}
