package io.cairn.storage.snapshot;

import static io.cairn.storage.snapshot.LocalSnapshots.JOB_ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.Seeds;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots that are longer than a segment. */
class SegmentSeriesTest {
  private static final int MIB = 1 << 20;

  @TempDir private Path directory;
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final FaultyBlobStore store = new FaultyBlobStore(blobs);
  private SegmentUploader uploader = uploader(MIB);

  private SegmentUploader uploader(long segmentBytes) {
    SegmentUploader started =
        new SegmentUploader(
            store,
            new UploadSettings(0, 1, segmentBytes, Duration.ofMillis(1), Duration.ofMillis(4)));
    started.start();
    return started;
  }

  @AfterEach
  void stop() {
    uploader.close();
  }

  @Test
  void aLongSnapshotIsInSeveralSegmentsAndRestores() throws Exception {
    LocalSnapshot local = snapshot(Map.of("db/1.sst", 3 * MIB, "db/2.sst", MIB / 2, "db/M", 500));
    StoredSnapshot stored = get(upload(1, local, null));
    assertEquals(4, stored.segments().size());
    assertRestores(local, stored);
    for (String segment : stored.segments()) {
      assertTrue(new SegmentVerifier(blobs).verify(JOB_ROOT + "/" + segment) > 0);
    }
    StoredSnapshot next = get(upload(2, local, stored));
    assertEquals(5, next.segments().size()); // one for M, which may have changed
    assertTrue(next.uploadedBytes() < 2_000, "uploaded " + next.uploadedBytes());
    assertRestores(local, next);
  }

  @Test
  void howEverLongItIsItHasNoMoreSegmentsThanAHandleCanName() throws Exception {
    uploader.close();
    uploader = uploader(1);
    LocalSnapshot local = snapshot(Map.of("db/1.sst", 20 * MIB));
    StoredSnapshot stored = get(upload(1, local, null));
    int segments = stored.segments().size();
    assertTrue(segments > 20 && segments <= SegmentSeries.MAX_SEGMENTS, segments + " segments");
    assertRestores(local, stored);
  }

  @Test
  void theNextSegmentIsWrittenWhileOneIsMadeDurable() throws Exception {
    store.closeGate = new CountDownLatch(1);
    LocalSnapshot local = snapshot(Map.of("db/1.sst", 3 * MIB));
    CompletableFuture<StoredSnapshot> upload = upload(1, local, null);
    Await.until(() -> store.creates.get() == 2);
    assertFalse(upload.isDone());
    store.closeGate.countDown();
    assertRestores(local, get(upload));
  }

  @Test
  void whenAnEarlySegmentFailsAllAreWrittenAgainAndNoneIsLeft() throws Exception {
    LocalSnapshot local = snapshot(Map.of("db/1.sst", 3 * MIB));
    store.closeFailures.set(1);
    StoredSnapshot stored = get(upload(1, local, null));
    assertEquals(1, store.faults.get());
    assertEquals(
        stored.segments().stream().map(segment -> JOB_ROOT + "/" + segment).toList(),
        blobs.paths());
    assertRestores(local, stored);
  }

  @Test
  void cancellingLeavesNoneOfTheSegments() throws Exception {
    store.closeGate = new CountDownLatch(1);
    CompletableFuture<StoredSnapshot> upload =
        upload(1, snapshot(Map.of("db/1.sst", 3 * MIB)), null);
    Await.until(() -> store.creates.get() == 2);
    uploader.cancel(JOB_ROOT, 1);
    assertThrows(CancellationException.class, upload::join);
    store.closeGate.countDown();
    Await.untilIdle(uploader);
    assertEquals(List.of(), blobs.paths());
  }

  private LocalSnapshot snapshot(Map<String, Integer> lengths) throws IOException {
    return LocalSnapshots.write(directory.resolve("local"), Seeds.newRandom(), lengths);
  }

  private CompletableFuture<StoredSnapshot> upload(
      long checkpoint, LocalSnapshot local, StoredSnapshot base) {
    return uploader.upload(LocalSnapshots.request(checkpoint, local, base));
  }

  private static StoredSnapshot get(CompletableFuture<StoredSnapshot> upload) throws Exception {
    return upload.get(60, TimeUnit.SECONDS);
  }

  private void assertRestores(LocalSnapshot expected, StoredSnapshot stored) throws IOException {
    Path target = directory.resolve("restored-" + stored.segment().hashCode());
    new SnapshotRestore(blobs)
        .restore(new RestoreRequest(JOB_ROOT, "count/3", stored, target, null));
    LocalSnapshots.assertSameContent(expected, LocalSnapshot.readList(target));
  }
}
