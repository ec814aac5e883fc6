package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large upload does not hold up a small one. */
class UploadFairnessTest {
  private static final int MIB = 1 << 20;

  @TempDir private Path directory;
  private final SegmentUploader uploader =
      new SegmentUploader(new InMemoryBlobStore(), UploadSettings.ofBytesPerSecond(0));
  private final CountDownLatch released = new CountDownLatch(1);
  private final AtomicInteger begun = new AtomicInteger();
  private final Map<Integer, LocalSnapshot> bySize = new HashMap<>();

  @BeforeEach
  void start() {
    uploader.start();
  }

  @AfterEach
  void stop() {
    released.countDown();
    uploader.close();
  }

  private CompletableFuture<StoredSnapshot> upload(String root, int bytes, UploadListener listener)
      throws IOException {
    if (!bySize.containsKey(bytes)) {
      Path own = directory.resolve("s" + bytes);
      bySize.put(bytes, LocalSnapshots.write(own, new Random(1), Map.of("db/1.sst", bytes)));
    }
    return uploader.upload(
        new UploadRequest(root, 1, 1, "a1", "count/0", bySize.get(bytes), null, listener));
  }

  /** Begins an upload that stands still once it has its turn. */
  private CompletableFuture<StoredSnapshot> stuck(String root, int bytes) throws IOException {
    return upload(
        root,
        bytes,
        (done, total) -> {
          if (done == 0) {
            begun.incrementAndGet();
            Await.until(() -> released.getCount() == 0);
          }
        });
  }

  private void assertPasses(String root, int bytes) throws Exception {
    assertEquals(
        bytes, upload(root, bytes, UploadListener.NONE).get(1, TimeUnit.MINUTES).stateBytes());
  }

  @Test
  void oneSavepointHoldsUpNoUploadOfAnySize() throws Exception {
    for (int task = 0; task < 3; task++) {
      var unused = stuck("jobs/1/savepoints/nightly-1", 33 * MIB);
    }
    Await.until(() -> begun.get() == UploadSettings.DEFAULT_WORKERS);

    assertPasses("jobs/1", 2_000);
    assertPasses("jobs/2", 33 * MIB);
    assertEquals(UploadSettings.DEFAULT_WORKERS, begun.get());
  }

  @Test
  void theSavepointsOfManyJobsTakeTurnsAndLetSmallerUploadsPass() throws Exception {
    List<CompletableFuture<StoredSnapshot>> savepoints = new ArrayList<>();
    for (int job = 1; job <= 6; job++) {
      savepoints.add(stuck("jobs/" + job + "/savepoints/nightly-1", 33 * MIB));
    }
    Await.until(() -> begun.get() == 4);

    assertPasses("jobs/7", 2_000);
    assertPasses("jobs/8", 2 * MIB);
    assertEquals(4, begun.get(), "the other savepoints wait");

    var cancelled = stuck("jobs/9", 33 * MIB);
    uploader.cancel("jobs/9", 1);
    assertTrue(cancelled.isCancelled());
    Await.until(() -> uploader.unfinished() == savepoints.size());
    released.countDown();
    for (CompletableFuture<StoredSnapshot> savepoint : savepoints) {
      assertEquals(33 * MIB, savepoint.get(1, TimeUnit.MINUTES).stateBytes());
    }
  }
}
