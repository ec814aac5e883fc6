package io.cairn.benchmarks.storage;

import io.cairn.agent.Directories;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures whether compactions hold up checkpoints. One task overwrites random keys of a large
 * state, and its checkpoints are uploaded at a limited rate to a directory on the local disk.
 *
 * <p>A checkpoint begins each time that the task has written the bytes of one interval. On a
 * machine that cannot keep up, the run takes longer, but the counts of bytes stay meaningful.
 */
final class CompactionCheckpoints {
  private static final double MB = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final int KEY_GROUPS = 128;
  private static final int VALUE_BYTES = 1000;
  private static final int ROW_BYTES = Long.BYTES + VALUE_BYTES;
  private static final String JOB_ROOT = "jobs/1";

  /** The number of rows that are written between two looks at the clock. */
  private static final int ROWS_PER_PAUSE = 64;

  private final CompactionOptions options;
  private final Path work;
  private final KeyedStateStore store;
  private final ValueState<byte[]> values;
  private final BlobStore blobs;
  private final SegmentUploader uploader;
  private final SplittableRandom random = new SplittableRandom(1);

  // Only one checkpoint runs at a time, and only that checkpoint uses these fields.
  private long checkpointId;
  private @Nullable StoredSnapshot base;

  /**
   * The measurements of one checkpoint.
   *
   * @param diskBytes the size of the task's directory
   * @param storeBytes the size of the blob store before the previous checkpoint is deleted
   */
  private record Taken(double seconds, StoredSnapshot stored, long diskBytes, long storeBytes) {}

  private CompactionCheckpoints(
      CompactionOptions options,
      Path work,
      KeyedStateStore store,
      BlobStore blobs,
      SegmentUploader uploader) {
    this.options = options;
    this.work = work;
    this.store = store;
    this.values = store.value("v", Serializers.bytes());
    this.blobs = blobs;
    this.uploader = uploader;
  }

  static void measure(CompactionOptions options, Path work, BenchReport report) throws Exception {
    report.setting("compactionStateMb", options.stateMb);
    report.setting("writeMbPerSecond", options.writeMbPerSecond);
    report.setting("storeMbPerSecond", options.storeMbPerSecond);
    report.setting("intervalSeconds", options.intervalSeconds);
    report.setting("minutes", options.minutes);
    report.setting("pacedFileKib", options.pacedFileKib);
    Path root = Files.createDirectories(work.resolve("store"));
    try (StateResources resources = StateResources.ofDefaultSizes();
        BlobStore blobs = BlobStores.open(root.toUri(), Map.of());
        SegmentUploader uploader = new SegmentUploader(blobs, UploadSettings.ofBytesPerSecond(0));
        KeyedStateStore store =
            KeyedStateStore.open(
                work.resolve("state"),
                StateSettings.of(resources, KEY_GROUPS, 0, 1)
                    .withPacedFileBytes(options.pacedFileKib << 10))) {
      uploader.start();
      new CompactionCheckpoints(options, work, store, blobs, uploader).run(report);
    }
  }

  private void run(BenchReport report) throws Exception {
    long keys = rows(options.stateMb);
    var unused = write(keys, options.fillMbPerSecond, row -> row);
    uploader.setBytesPerSecond((long) (options.storeMbPerSecond * MB));
    long rows = rows(options.writeMbPerSecond * options.minutes * 60);
    List<Taken> all = write(rows, options.writeMbPerSecond, row -> random.nextLong(keys));

    double[] seconds = each(all, Taken::seconds);
    double[] uploadedMb = each(all, taken -> taken.stored().uploadedBytes() / MB);
    long uploaded = all.stream().mapToLong(taken -> taken.stored().uploadedBytes()).sum();
    report.metric("longestCheckpointSeconds", Bench.quantile(seconds, 1), Target.atMost(5));
    report.metric("largestIncrementMb", Bench.quantile(uploadedMb, 1), null);
    report.metric("uploadedOverWritten", (double) uploaded / rows / ROW_BYTES, Target.atMost(3));
    double[] stateMb = each(all, taken -> taken.stored().stateBytes() / MB);
    double[] diskMb = each(all, taken -> taken.diskBytes() / MB);
    double[] storeMb = each(all, taken -> taken.storeBytes() / MB);
    report.metric("largestSnapshotMb", Bench.quantile(stateMb, 1), null);
    report.metric("mostOnDiskMb", Bench.quantile(diskMb, 1), null);
    report.metric("mostInStoreMb", Bench.quantile(storeMb, 1), null);
    report.detail("checkpointSeconds", seconds);
    report.detail("incrementMb", uploadedMb);
    report.detail("snapshotMb", stateMb);
  }

  private static long rows(double megabytes) {
    return (long) (megabytes * MB / ROW_BYTES);
  }

  /** Writes rows at a steady rate and takes the checkpoints that fall due. */
  private List<Taken> write(long rows, double mbPerSecond, LongUnaryOperator keyOfRow)
      throws Exception {
    long rowsPerCheckpoint = Math.max(1, rows(options.writeMbPerSecond * options.intervalSeconds));
    double nanosPerRow = NANOS_PER_SECOND * ROW_BYTES / (mbPerSecond * MB);
    List<Future<Taken>> checkpoints = new ArrayList<>();
    ExecutorService background = Executors.newSingleThreadExecutor();
    try {
      long begun = System.nanoTime();
      for (long row = 0; row < rows; row++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        store.setCurrentKey(
            ByteBuffer.allocate(Long.BYTES).putLong(keyOfRow.applyAsLong(row)).array());
        values.put(value);
        if (row % ROWS_PER_PAUSE == 0) {
          LockSupport.parkNanos(begun + (long) (row * nanosPerRow) - System.nanoTime());
        }
        if ((row + 1) % rowsPerCheckpoint == 0 || row + 1 == rows) {
          if (!checkpoints.isEmpty()) {
            var unused = checkpoints.get(checkpoints.size() - 1).get();
          }
          long barrier = System.nanoTime();
          PendingSnapshot pending = store.beginSnapshot(work.resolve("snapshot"));
          checkpoints.add(background.submit(() -> finish(pending, barrier)));
        }
      }
      List<Taken> all = new ArrayList<>();
      for (Future<Taken> checkpoint : checkpoints) {
        all.add(checkpoint.get());
      }
      return all;
    } finally {
      background.shutdownNow();
    }
  }

  /** Uploads a snapshot, and then deletes what only the previous checkpoint needed. */
  private Taken finish(PendingSnapshot pending, long barrierNanos) throws Exception {
    LocalSnapshot local = pending.finish();
    UploadRequest request =
        new UploadRequest(
            JOB_ROOT, ++checkpointId, 1, "a1", "bench/0", local, base, UploadListener.NONE);
    StoredSnapshot stored = uploader.upload(request).get();
    double seconds = (System.nanoTime() - barrierNanos) / NANOS_PER_SECOND;
    Taken taken =
        new Taken(
            seconds,
            stored,
            bytes(work.resolve("state/db")),
            bytes(work.resolve("store").resolve(JOB_ROOT).resolve("segments")));
    for (String segment : base == null ? List.<String>of() : base.segments()) {
      if (!stored.segments().contains(segment)) {
        blobs.delete(JOB_ROOT + "/" + segment);
      }
    }
    base = stored;
    Directories.delete(local.directory());
    return taken;
  }

  private static long bytes(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static double[] each(List<Taken> all, ToDoubleFunction<Taken> metric) {
    return all.stream().mapToDouble(metric).toArray();
  }
}
