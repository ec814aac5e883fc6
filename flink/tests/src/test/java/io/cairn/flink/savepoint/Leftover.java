package io.cairn.flink.savepoint;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.streaming.api.datastream.DataStream;

/** The kinds of checkpoints and native savepoints that a job on Flink can leave behind. */
enum Leftover {
  ROCKSDB_INCREMENTAL("rocksdb", Leftover.INCREMENTAL),
  ROCKSDB_FULL("rocksdb", ""),
  ROCKSDB_SAVEPOINT("rocksdb", Leftover.INCREMENTAL),
  /** Each database has begun as a copy of a larger one, whose other rows were deleted as ranges. */
  ROCKSDB_AFTER_A_RESCALE("rocksdb", Leftover.INCREMENTAL),
  ROCKSDB_WITH_HEAP_TIMERS("rocksdb", "state.backend.rocksdb.timer-service.factory=heap"),
  ROCKSDB_IN_MERGED_FILES("rocksdb", Leftover.INCREMENTAL + " " + Leftover.MERGED),
  HEAP("hashmap", ""),
  HEAP_COMPRESSED("hashmap", "execution.checkpointing.snapshot-compression=true"),
  HEAP_SAVEPOINT("hashmap", ""),
  HEAP_IN_MERGED_FILES("hashmap", Leftover.MERGED),
  /** Operators that do not use asynchronous state get a backend that writes as RocksDB does. */
  FORST_SYNCHRONOUS("forst", "");

  /** The numbers below this one are in the state that is left. */
  static final long STORED = 500;

  /** Flink's job gets so far before it is killed. */
  private static final long READ = 600;

  private static final String INCREMENTAL = "execution.checkpointing.incremental=true";
  private static final String MERGED = "execution.checkpointing.file-merging.enabled=true";

  private final String backend;
  private final String settings;

  Leftover(String backend, String settings) {
    this.backend = backend;
    this.settings = settings;
  }

  /** The program on Flink. It sets the maximum parallelisms. */
  static DataStream<String> first(DataStream<Long> numbers) {
    return Medley.first(numbers).union(Namespaced.of(numbers));
  }

  /** The program on Cairn. */
  static DataStream<String> later(DataStream<Long> numbers) {
    return Medley.later(numbers).union(Namespaced.of(numbers));
  }

  boolean isSavepoint() {
    return this == ROCKSDB_SAVEPOINT || this == HEAP_SAVEPOINT;
  }

  /** Returns a leg with the settings that make Flink leave this kind. */
  Trip.Leg configure(Trip.Leg leg) {
    Trip.Leg result =
        leg.with("state.backend.type", backend)
            .with(
                "execution.checkpointing.externalized-checkpoint-retention",
                "RETAIN_ON_CANCELLATION")
            // The metadata then contains some files, and refers to the others.
            .with("execution.checkpointing.data-inline-threshold", "1kb");
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      result = setting.isEmpty() ? result : result.with(parts[0], parts[1]);
    }
    return result;
  }

  /**
   * Runs a job with a parallelism of 2, and returns the directory of its last checkpoint or of a
   * savepoint. The job still runs then, and has read further.
   */
  String writeOn(OnFlink flink, Trip trip) throws Exception {
    boolean rescales = this == ROCKSDB_AFTER_A_RESCALE;
    OnFlink.Job job = flink.start(configure(trip.leg(rescales ? 1 : 2, READ)));
    String earlier = job.readTo(200).awaitEndedSubtask(Medley.RULES).readTo(350).checkpoint();
    if (rescales) {
      job.cancel();
      job = flink.start(configure(trip.leg(2, READ)).from(earlier));
      job.readTo(350).awaitEndedSubtask(Medley.RULES);
    }
    job.readTo(STORED);
    // A savepoint may be moved, whereas a checkpoint may not.
    Path left =
        isSavepoint()
            ? Files.move(job.savepoint(SavepointFormatType.NATIVE), trip.path("checkpoints/moved"))
            : OnFlink.pathOf(job.checkpoint());
    job.readTo(READ);
    return left.toString();
  }
}
