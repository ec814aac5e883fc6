package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.cairn.storage.Seeds;
import io.cairn.storage.blob.BlobRefusedException;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A quota or a missing permission: tried a few times, then said. */
class RefusedUploadTest {

  private static final UploadSettings FAST =
      new UploadSettings(0, 1, 1 << 20, Duration.ofMillis(1), Duration.ofMillis(4));

  @TempDir private Path directory;
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final FaultyBlobStore store = new FaultyBlobStore(blobs);
  private LocalSnapshot local;

  @BeforeEach
  void takeASnapshot() throws Exception {
    local =
        LocalSnapshots.write(directory.resolve("s"), Seeds.newRandom(), Map.of("db/1.sst", 5_000));
  }

  @Test
  void anUploadThatIsAlwaysRefusedFailsWithTheReasonAndLeavesNoFile() throws Exception {
    store.createRefusals.set(Integer.MAX_VALUE);
    try (SegmentUploader uploader = new SegmentUploader(store, FAST)) {
      uploader.start();
      var upload = uploader.upload(LocalSnapshots.request(1, local, null));
      ExecutionException e =
          assertThrows(ExecutionException.class, () -> upload.get(60, TimeUnit.SECONDS));
      assertInstanceOf(BlobRefusedException.class, e.getCause());
      assertTrue(e.getMessage().contains("quota"), e.getMessage());
      assertTrue(store.faults.get() > 1, "given up at once");
    }
    assertEquals(List.of(), blobs.paths());
  }

  @Test
  void anUploadThatIsRefusedForAMomentCompletes() throws Exception {
    store.createRefusals.set(2);
    try (SegmentUploader uploader = new SegmentUploader(store, FAST)) {
      uploader.start();
      uploader.upload(LocalSnapshots.request(1, local, null)).get(60, TimeUnit.SECONDS);
    }
    assertEquals(2, store.faults.get());
    assertEquals(1, blobs.paths().size());
  }

  @Test
  void eachTryThatFailsIsTold() throws Exception {
    store.createFailures.set(2);
    Queue<IOException> reported = new ConcurrentLinkedQueue<>();
    UploadListener listener =
        new UploadListener() {
          @Override
          public void uploaded(long uploadedBytes, long totalBytes) {}

          @Override
          public void failed(IOException why) {
            reported.add(why);
          }
        };
    try (SegmentUploader uploader = new SegmentUploader(store, FAST)) {
      uploader.start();
      UploadRequest request =
          new UploadRequest(LocalSnapshots.JOB_ROOT, 1, 1, "a1", "t/0", local, null, listener);
      uploader.upload(request).get(60, TimeUnit.SECONDS);
    }
    assertEquals(2, reported.size());
  }

  @Test
  void whatIsLoggedOfAnUploadSaysOfWhichJobAndCheckpoint() throws Exception {
    Queue<Map<String, String>> about = new ConcurrentLinkedQueue<>();
    AppenderBase<ILoggingEvent> lines =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent line) {
            about.add(line.getMDCPropertyMap());
          }
        };
    Logger log = (Logger) LoggerFactory.getLogger("io.cairn.storage");
    lines.start();
    log.addAppender(lines);
    store.createRefusals.set(1);
    try (SegmentUploader uploader = new SegmentUploader(store, FAST)) {
      uploader.start();
      uploader.upload(LocalSnapshots.request(4, local, null)).get(60, TimeUnit.SECONDS);
    } finally {
      log.detachAppender(lines);
    }
    assertEquals(List.of(Map.of("job", "7", "checkpoint", "4")), List.copyOf(about));
  }
}
