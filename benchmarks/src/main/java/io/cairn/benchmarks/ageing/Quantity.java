package io.cairn.benchmarks.ageing;

import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Something that could grow. A quantity without a bound must stay level. One with a bound may
 * change, but must stay below it. The page {@code docs/production.md} states the same bounds.
 */
enum Quantity {
  UPLOADED("checkpoint, B"),
  /** Flink's file source keeps the path of each file that it has read. */
  FLINK_UPLOADED("checkpoint, B", sample -> (8 << 10) + 512 * sample.age().flinkInputs()),
  STATE("state, B"),
  CHECKPOINT_TIME("checkpoint time / fresh", sample -> 2),
  SNAPSHOT_TIME("snapshot time / fresh", sample -> 2),
  RESTORE_TIME("restore time / fresh", sample -> 2),
  PROCESSOR_TIME("CPU per checkpoint, ms"),
  START_TIME("CPU for a start, ms"),
  HEAP("live heap, KiB"),
  /** The leader has the state that a follower has, and a cache of 8 MiB of JSON in two forms. */
  LEADER_HEAP("live heap, KiB", sample -> sample.value(HEAP, AgeingCluster.FOLLOWER) + (32 << 10)),
  METASPACE("metaspace, KiB"),
  /** The JVM takes less than 256 MiB, and the default budget for keyed state is as much. */
  AGENT_NATIVE("native memory, KiB", sample -> 512 << 10),
  /** The JVM takes less than 256 MiB, and the write buffer of the Raft log has 64 MiB. */
  COORDINATOR_NATIVE("native memory, KiB", sample -> 320 << 10),
  THREADS("threads"),
  OPEN_FILES("open files"),
  AGENT_SERIES("metric series"),
  /** A coordinator reports 200 jobs. */
  COORDINATOR_SERIES("metric series", sample -> 8_000),
  RAFT_SNAPSHOT("Raft snapshot, KiB"),
  /** RocksDB flushes at 64 MiB of write-ahead logs, and briefly has both forms of the entries. */
  RAFT_LOG("Raft log, KiB", sample -> 128 << 10),
  DISK_FILES("disk, files"),
  DISK_BYTES("disk, KiB"),
  /** A process keeps two files of 32 MiB. */
  HISTORY("event history, KiB", sample -> 2 * (32 << 10)),
  /** A coordinator keeps ten files of 32 MiB. */
  AUDIT_LOG("audit log, KiB", sample -> 10 * (32 << 10)),
  STORE_FILES("store, files"),
  STORE_BYTES("store, KiB"),
  /** An ended job keeps its retained checkpoints, even after the cluster has forgotten it. */
  ENDED_FILES("ended jobs: store, files", sample -> 10 * sample.age().events().jobs()),
  ENDED_BYTES("each ended job: store, KiB"),
  JARS("jars in the store", sample -> sample.age().uploadedJars()),
  MARKS("marks in the database", sample -> sample.age().sinkStarts());

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final @Nullable ToDoubleFunction<Sample> bound;

  Quantity(String label) {
    this(label, null);
  }

  Quantity(String label, @Nullable ToDoubleFunction<Sample> bound) {
    this.label = label;
    this.bound = bound;
  }

  String label() {
    return label;
  }

  /** Returns the bound at the time of a sample, or NaN if there is none. */
  double bound(Sample sample) {
    return bound == null ? Double.NaN : bound.applyAsDouble(sample);
  }
}
