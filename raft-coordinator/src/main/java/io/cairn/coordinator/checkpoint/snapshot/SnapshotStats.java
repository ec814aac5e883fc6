package io.cairn.coordinator.checkpoint.snapshot;

import io.cairn.coordinator.checkpoint.value.Field;
import java.util.Arrays;

/**
 * What was measured of a task's snapshot; of a checkpoint, of all of them. A new figure is added
 * here, to the message {@code SnapshotStats} of job.proto, and where agents measure it.
 *
 * @param alignMillis from the first barrier to the last; of a checkpoint, the longest
 * @param localMillis of the local snapshot, on the task's thread; of a checkpoint, the longest
 * @param uploadMillis of the upload; of a checkpoint, the longest
 * @param uploadedBytes bytes that went to the blob store
 * @param overtakenBytes bytes of records that barriers have overtaken; not hashed
 * @param costMicros by which it held the job up, as far as that can be told; not hashed
 */
public record SnapshotStats(
    @Field(1) long alignMillis,
    @Field(2) long localMillis,
    @Field(3) long uploadMillis,
    @Field(4) long uploadedBytes,
    @Field(value = 5, level = 4) long overtakenBytes,
    @Field(value = 6, level = 5, ignorable = true) long costMicros) {
  /** How many figures there are. */
  public static final int COUNT = SnapshotStats.class.getRecordComponents().length;

  /** So many are times that tasks spend side by side. */
  private static final int TIMES = 3;

  /** Nothing measured. */
  public static final SnapshotStats NONE = of();

  /** Raises negative values to 0. */
  public SnapshotStats {
    alignMillis = Math.max(0, alignMillis);
    localMillis = Math.max(0, localMillis);
    uploadMillis = Math.max(0, uploadMillis);
    uploadedBytes = Math.max(0, uploadedBytes);
    overtakenBytes = Math.max(0, overtakenBytes);
    costMicros = Math.max(0, costMicros);
  }

  /** Of figures in the order of the components; those that are left out are 0. */
  public static SnapshotStats of(long... figures) {
    return StatsArrays.stats(Arrays.copyOf(figures, COUNT));
  }

  /** In the order of the components. */
  public long[] figures() {
    return StatsArrays.figures(this);
  }

  /** With those of other tasks: the longest times, and sums of all else. */
  public SnapshotStats and(SnapshotStats others) {
    long[] all = figures();
    long[] more = others.figures();
    for (int i = 0; i < COUNT; i++) {
      all[i] = i < TIMES ? Math.max(all[i], more[i]) : all[i] + more[i];
    }
    return StatsArrays.stats(all);
  }
}
