package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.api.Serializers;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Observes the syncs of local snapshots with Java's flight recorder. */
final class CompletedSnapshotsTest {

  private static final long JOB = 7;

  @TempDir Path directory;
  private final Queue<Runnable> workers = new ArrayDeque<>();
  private Path root;
  private LocalSnapshots local;

  @BeforeEach
  void open() throws IOException {
    root = directory.resolve("snapshots");
    local = LocalSnapshots.open(root);
  }

  @Test
  void everyFileAndNameIsSyncedOnceTheCheckpointHasCompleted() throws Throwable {
    assertEquals(
        Set.of(),
        syncedBy(
            () -> {
              takeWithFiles(new SnapshotId(JOB, 1, 3, 0));
              takeSmall(new SnapshotId(JOB, 1, 3, 1));
            }));
    Set<Path> all;
    try (Stream<Path> found = Files.walk(root)) {
      all = found.collect(Collectors.toCollection(HashSet::new));
    }
    assertTrue(all.removeIf(file -> file.toString().endsWith(".sst")), "RocksDB syncs its tables");

    try (InMemoryBlobStore store = new InMemoryBlobStore();
        SegmentUploader uploader = new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      SnapshotReports reports = new SnapshotPipelineTest.Acks(Set.of());
      var pipeline =
          new SnapshotPipeline("a1", local, uploader, reports, Runnable::run, workers::add);
      JobView running = JobView.newBuilder().setJobId(JOB).setAttempt(1).build();
      JobView completed = running.toBuilder().setCompletedCheckpoint(3).build();
      assertEquals(Set.of(), syncedBy(() -> pipeline.view(running, (job, attempt) -> 1)));
      assertEquals(all, syncedBy(() -> pipeline.view(completed, (job, attempt) -> 1)));
      assertEquals(Set.of(), syncedBy(() -> pipeline.view(completed, (job, attempt) -> 1)));
    }
  }

  @Test
  void aSlowDiskOccupiesOneWorkerAndSkipsToTheNewestCheckpoint() throws Throwable {
    CompletedSnapshots snapshots = new CompletedSnapshots(local, workers::add);
    for (long checkpoint = 1; checkpoint <= 20; checkpoint++) {
      takeSmall(new SnapshotId(JOB, 1, checkpoint, 0));
      snapshots.completed(JOB, checkpoint);
    }
    assertEquals(1, workers.size());

    Path job = root.resolve("job-7");
    Set<Path> synced = syncedBy(() -> Files.delete(job.resolve("c1-a1.0.journal")));
    assertEquals(Set.of(root, job, job.resolve("c20-a1.0.journal")), synced);
  }

  @Test
  void aSnapshotWithAChangelogIsNotSyncedAndIsRecycledOnlyAfterItsUpload() throws Throwable {
    List<Boolean> recycled = new ArrayList<>();
    SnapshotId failed = new SnapshotId(JOB, 1, 3, 0);
    SnapshotId uploaded = new SnapshotId(JOB, 1, 4, 0);
    for (SnapshotId id : List.of(failed, uploaded)) {
      takeWithFiles(id);
      local.recycleWith(id, recycled::add);
    }
    local.recordHandle(uploaded, SnapshotHandle.newBuilder().setSegment("a.open.seg").build());

    assertEquals(Set.of(), syncedBy(() -> local.sync(JOB, 4)));
    local.delete(failed);
    assertEquals(List.of(), recycled);
    local.delete(uploaded);
    assertEquals(List.of(true), recycled);
  }

  private void takeSmall(SnapshotId id) throws IOException {
    local.record(id, LocalSnapshot.inMemory(root.resolve("none"), Bytes.copyOf(new byte[] {1})));
  }

  private void takeWithFiles(SnapshotId id) throws IOException {
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore state =
            KeyedStateStore.open(
                directory.resolve("state-" + id.checkpointId()),
                StateSettings.of(resources, 1, 0, 1).withSmallStateBytes(0))) {
      state.setCurrentKey(new byte[] {1});
      state.value("count", Serializers.longs()).put(1L);
      local.record(id, state.beginSnapshot(local.newDirectory(id)).finishSmallInMemory());
    }
  }

  /** Runs an action and then the workers, and returns what they have synced of the snapshots. */
  private Set<Path> syncedBy(Executable action) throws Throwable {
    Path events = directory.resolve("events.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      action.execute();
      while (!workers.isEmpty()) {
        workers.remove().run();
      }
      recording.stop();
      recording.dump(events);
    }
    return RecordingFile.readAllEvents(events).stream()
        .map(event -> Path.of(event.getString("path")))
        .filter(path -> path.startsWith(root))
        .collect(Collectors.toSet());
  }
}
