package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of a snapshot's files the pipeline uploads. The test's thread is the agent's thread. */
class PipelineUploadsTest implements SnapshotReports {

  private static final long JOB = 7;
  private static final int FILE_BYTES = 10_000;
  private static final UUID WRITER = new UUID(1, 2);

  @TempDir Path root;

  private final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();
  private final List<CheckpointComplete> acks = new ArrayList<>();
  private final SegmentUploader uploader =
      new SegmentUploader(new InMemoryBlobStore(), UploadSettings.ofBytesPerSecond(0));
  private LocalSnapshots local;
  private SnapshotPipeline pipeline;

  @BeforeEach
  void open() throws IOException {
    uploader.start();
    local = LocalSnapshots.open(root);
    pipeline = new SnapshotPipeline("a1", local, uploader, this, work::add, work::add);
  }

  @AfterEach
  void close() {
    uploader.close();
  }

  @Test
  void aSavepointLeavesOutTheFilesThatACheckpointUploadsAhead() throws Exception {
    String[] files = {"1.sst", LocalSnapshot.AHEAD_MARKER, "2.sst"};
    assertEquals(2, uploadedFiles(upload(checkpoint(1, 0), 0, files)));
    RunningCheckpoint savepoint = checkpoint(2, 0).toBuilder().setSavepoint("savepoints/2").build();
    assertEquals(1, uploadedFiles(upload(savepoint, 0, files)));
  }

  @Test
  void aRescaledTaskBuildsOnItsOldTasksAndNotOnTheTaskThatHadItsNumber() throws Exception {
    StoredSnapshot first = stored(upload(checkpoint(1, 0), 0, "1.sst"));
    StoredSnapshot second = stored(upload(checkpoint(1, 0), 1, "2.sst"));
    var unused = upload(checkpoint(1, 0), 2, "3.sst");
    pipeline.rescaled(JOB, 2, 1, List.of(first, second));
    assertEquals(0, uploadedFiles(upload(checkpoint(2, 1), 2, "1.sst", "2.sst")));
    assertEquals(2, uploadedFiles(upload(checkpoint(3, 0), 2, "1.sst", "2.sst")), "a full one");
  }

  private static long uploadedFiles(CheckpointComplete ack) {
    return ack.getStats().getUploadedBytes() / FILE_BYTES;
  }

  private static StoredSnapshot stored(CheckpointComplete ack) {
    return SnapshotHandles.fromWire(ack.getHandle());
  }

  private static RunningCheckpoint checkpoint(long id, long base) {
    return RunningCheckpoint.newBuilder()
        .setCheckpointId(id)
        .setBaseCheckpoint(base)
        .setAcksWanted(true)
        .build();
  }

  private CheckpointComplete upload(RunningCheckpoint checkpoint, int task, String... names)
      throws Exception {
    SnapshotId id = new SnapshotId(JOB, 1, checkpoint.getCheckpointId(), task);
    Path directory = Files.createDirectories(local.newDirectory(id));
    List<SnapshotFile> files = new ArrayList<>();
    for (String name : names) {
      boolean sst = name.endsWith(".sst");
      Files.write(directory.resolve(name), new byte[sst ? FILE_BYTES : 0]);
      files.add(LocalSnapshot.describe(directory, name, WRITER, sst));
    }
    LocalSnapshot snapshot = new LocalSnapshot(directory, files);
    snapshot.writeList();
    pipeline.view(
        JobView.newBuilder()
            .setJobId(JOB)
            .setAttempt(1)
            .setCompletedCheckpoint(checkpoint.getBaseCheckpoint())
            .addRunning(checkpoint)
            .build(),
        (job, attempt) -> 1);
    pipeline.taken(id, "count/" + task, new TaskSnapshot(id.checkpointId(), snapshot, 0, 0, 0));
    while (acks.isEmpty()) {
      Runnable next = work.poll(60, TimeUnit.SECONDS);
      assertNotNull(next, "no ack");
      next.run();
    }
    return acks.remove(0);
  }

  @Override
  public void resumed(SnapshotId id) {}

  @Override
  public void local(SnapshotId id) {}

  @Override
  public void uploaded(SnapshotId id, long bytes, Duration took) {}

  @Override
  public void complete(CheckpointComplete ack) {
    acks.add(ack);
  }

  @Override
  public void declined(SnapshotId id, String reason, Blame blame) {
    throw new AssertionError(id + " declined: " + reason);
  }
}
