package io.cairn.benchmarks.sql;

import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.local.LocalAttempt;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/**
 * Runs a job on Cairn's runtime in this process, and uploads its snapshots incrementally to a
 * directory, with the uploader of an agent. Flink's cluster in one process copies its snapshots to
 * a directory too, so both engines pay for their checkpoints.
 */
final class UploadingRun implements LocalAttempt.Uploads {
  private static final Duration TIME_LIMIT = Duration.ofHours(1);

  private final SegmentUploader uploader;

  /** The newest uploaded snapshot of each task. The task's next upload adds only the changes. */
  private final Map<Integer, StoredSnapshot> bases = new ConcurrentHashMap<>();

  /** The size of each checkpoint, by its id. */
  private final Map<Long, Long> bytes = new ConcurrentHashMap<>(Map.of(0L, 0L));

  private final Map<String, Long> bytesOfFiles = new ConcurrentHashMap<>();

  private UploadingRun(SegmentUploader uploader) {
    this.uploader = uploader;
  }

  /**
   * Runs the job to its end, and returns the uncompressed size of its largest checkpoint. All its
   * files are written below the directory.
   */
  static long run(Job job, Duration checkpointEvery, Path directory) throws Exception {
    JobArguments none = JobArguments.of(Map.of());
    Path local = Files.createDirectories(directory.resolve("local"));
    LocalAttempt.Run run =
        new LocalAttempt.Run("nexmark", JobDefinition.of(job, none), none, local, checkpointEvery);
    try (BlobStore store = BlobStores.open(directory.resolve("store").toUri(), Map.of());
        SegmentUploader uploader = new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0));
        LocalAttempt attempt = new LocalAttempt(run, 1, 0)) {
      uploader.start();
      UploadingRun uploads = new UploadingRun(uploader);
      attempt.uploadWith(uploads);
      attempt.start();
      attempt.awaitEnd(TIME_LIMIT);
      return Collections.max(uploads.bytes.values());
    }
  }

  @Override
  public CompletableFuture<?> upload(int task, TaskSnapshot snapshot) {
    bytes.merge(snapshot.checkpointId(), uncompressedBytes(task, snapshot.local()), Long::sum);
    UploadRequest request =
        new UploadRequest(
            "jobs/1",
            snapshot.checkpointId(),
            1,
            "agent",
            "task " + task,
            snapshot.local(),
            bases.get(task),
            UploadListener.NONE);
    return uploader.upload(request).thenAccept(stored -> bases.put(task, stored));
  }

  private long uncompressedBytes(int task, LocalSnapshot snapshot) {
    return snapshot.withoutFilesAhead().files().stream()
        .map(SnapshotFile::name)
        .filter(name -> name.endsWith(".sst"))
        .mapToLong(
            name ->
                bytesOfFiles.computeIfAbsent(
                    task + name, any -> keysAndValues(snapshot.directory().resolve(name))))
        .sum();
  }

  private static long keysAndValues(Path file) {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      TableProperties table = reader.getTableProperties();
      // RocksDB adds eight bytes of its own to each key.
      return table.getRawKeySize() + table.getRawValueSize() - Long.BYTES * table.getNumEntries();
    } catch (RocksDBException e) {
      throw new IllegalStateException("cannot read " + file, e);
    }
  }
}
