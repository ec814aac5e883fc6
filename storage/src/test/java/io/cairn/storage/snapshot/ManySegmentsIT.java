package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.servers.MemoryS3;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore has each of its segments open, and S3's client far fewer connections. */
@Tag("full")
class ManySegmentsIT {
  private static final String JOB = "jobs/1";
  private static final int TASKS = 4;
  private static final int SEGMENTS = 500;
  private static final int FILES = 2;
  private static final int BLOCK_BYTES = 20 << 10;

  /** Of what each task's threads need at once, twice as many. */
  private static final int CONNECTIONS = 2 * TASKS * FILES;

  @TempDir Path dir;

  @Test
  void fourTasksOfFiveHundredSegmentsAreRestoredAtOnceOverFewConnections() throws Exception {
    ExecutorService tasks = Executors.newFixedThreadPool(TASKS);
    try (MemoryS3 s3 = MemoryS3.start();
        BlobStore store = open(s3)) {
      List<StoredSnapshot> stored = store(store);
      int before = s3.connections();
      List<Future<RestoreResult>> restored = new ArrayList<>();
      for (int i = 0; i < TASKS; i++) {
        StoredSnapshot snapshot = stored.get(i);
        assertEquals(SEGMENTS, snapshot.segments().size());
        Path target = dir.resolve("task-" + i);
        restored.add(
            tasks.submit(
                () ->
                    new SnapshotRestore(store)
                        .restore(new RestoreRequest(JOB, "t", snapshot, target, null))));
      }
      for (Future<RestoreResult> each : restored) {
        assertEquals(
            SEGMENTS * BLOCK_BYTES, each.get(120, TimeUnit.SECONDS).fetchedBytes(), "all of it");
      }
      int made = s3.connections() - before;
      assertTrue(made <= CONNECTIONS, made + " connections were made");
    } finally {
      tasks.shutdownNow();
    }
  }

  private static BlobStore open(MemoryS3 s3) throws IOException {
    Map<String, String> settings = new HashMap<>(s3.client());
    settings.put("fs.s3a.connection.maximum", Integer.toString(CONNECTIONS));
    return BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), settings);
  }

  /** Segments that have a block of each task, as those of an agent do. */
  private static List<StoredSnapshot> store(BlobStore store) throws IOException {
    Random random = new Random(1);
    byte[] content = new byte[BLOCK_BYTES];
    List<List<SnapshotIndex.Block>> blocks = new ArrayList<>();
    for (int task = 0; task < TASKS; task++) {
      blocks.add(new ArrayList<>());
    }
    List<StoredSnapshot> stored = new ArrayList<>();
    for (int i = 0; i < SEGMENTS; i++) {
      String path = "segments/" + i + ".seg";
      SegmentOutput segment = new SegmentOutput(path, store.create(JOB + "/" + path), bytes -> {});
      for (List<SnapshotIndex.Block> ofTask : blocks) {
        random.nextBytes(content);
        var entry = segment.append(SegmentFormat.Kind.BLOCK, content, content.length);
        ofTask.add(new SnapshotIndex.Block(path, entry.offset(), entry.length(), entry.crc32c()));
      }
      if (i == SEGMENTS - 1) {
        for (List<SnapshotIndex.Block> ofTask : blocks) {
          stored.add(index(segment, ofTask));
        }
      }
      segment.finish();
      segment.close();
    }
    return stored;
  }

  private static StoredSnapshot index(SegmentOutput segment, List<SnapshotIndex.Block> blocks)
      throws IOException {
    List<SnapshotIndex.StoredFile> files = new ArrayList<>();
    int each = blocks.size() / FILES;
    for (int i = 0; i < FILES; i++) {
      List<SnapshotIndex.Block> some = blocks.subList(i * each, (i + 1) * each);
      int crc = 0;
      for (SnapshotIndex.Block block : some) {
        crc = Crc32c.joined(crc, block.crc32c(), block.length());
      }
      files.add(
          new SnapshotIndex.StoredFile(
              new SnapshotFile("f" + i, new UUID(0, i), (long) each * BLOCK_BYTES, crc, true),
              some));
    }
    SnapshotIndex index = new SnapshotIndex(files);
    byte[] encoded = index.encode();
    SegmentFormat.Entry entry = segment.append(SegmentFormat.Kind.INDEX, encoded, encoded.length);
    TreeSet<String> segments = index.segments();
    return new StoredSnapshot(
        segment.path(),
        entry.offset(),
        entry.length(),
        entry.crc32c(),
        List.copyOf(segments),
        (long) SEGMENTS * BLOCK_BYTES,
        0,
        Bytes.EMPTY);
  }
}
