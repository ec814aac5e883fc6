package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old files do not keep segments in the blob store whose other content nobody needs. */
class SparseSegmentsTest {
  private static final int SEGMENT_BYTES = 4 << 20;

  @TempDir private Path directory;
  private final Random random = new Random(1);
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final SegmentUploader uploader =
      new SegmentUploader(
          blobs, new UploadSettings(0, 2, SEGMENT_BYTES, Duration.ofHours(1), Duration.ofHours(1)));
  private final List<SnapshotFile> lasting = new ArrayList<>();
  private LocalSnapshot local;
  private StoredSnapshot stored;
  private int checkpoints;
  private long uploadedBytes;

  @BeforeEach
  void start() {
    uploader.start();
  }

  @AfterEach
  void stop() {
    uploader.close();
  }

  private SnapshotFile file(String name, int bytes) throws IOException {
    return LocalSnapshots.write(directory.resolve("task"), random, Map.of(name, bytes))
        .files()
        .get(0);
  }

  /** Uploads a snapshot that adds a file for ever, and has one that the next snapshot lacks. */
  private void checkpoint(int lastingBytes, int passingBytes) throws IOException {
    checkpoints++;
    lasting.add(file("db/lasting-" + checkpoints + ".sst", lastingBytes));
    List<SnapshotFile> files = new ArrayList<>(lasting);
    files.add(file("db/passing-" + checkpoints + ".sst", passingBytes));
    local = new LocalSnapshot(directory.resolve("task"), files);
    stored = uploader.upload(LocalSnapshots.request(checkpoints, local, stored)).join();
    uploadedBytes += stored.uploadedBytes();
  }

  /** Deletes the segments that the newest snapshot does not name, and restores it from the rest. */
  private long restoreFromNeededSegments() throws IOException {
    long bytes = 0;
    for (BlobInfo segment : blobs.list(LocalSnapshots.JOB_ROOT + "/segments")) {
      if (stored.segments().contains("segments/" + segment.name())) {
        bytes += segment.length();
      } else {
        blobs.delete(segment.path());
      }
    }
    Path target = directory.resolve("restored");
    var unused =
        new SnapshotRestore(blobs)
            .restore(new RestoreRequest(LocalSnapshots.JOB_ROOT, "count/3", stored, target, null));
    assertEquals(local.files(), LocalSnapshot.readList(target).files());
    return bytes;
  }

  @Test
  void smallOldFilesAreCopiedOutOfLargeSegments() throws IOException {
    for (int i = 0; i < 6 * SparseSegments.CHECKPOINTS_PER_SURVEY + 4; i++) {
      checkpoint(1_000, 100_000);
    }

    long bytes = restoreFromNeededSegments();
    assertTrue(bytes < 1_000_000, bytes + " of the 10 MB that were uploaded are left");
    assertTrue(uploadedBytes < checkpoints * 115_000L, uploadedBytes + " bytes were uploaded");
  }

  @Test
  void segmentsThatAreMostlyNeededStay() throws IOException {
    for (int i = 0; i < 2 * SparseSegments.CHECKPOINTS_PER_SURVEY + 4; i++) {
      checkpoint(60_000, 40_000);
    }

    assertEquals(checkpoints, stored.segments().size());
  }

  @Test
  void aFileIsCopiedInStepsAndKeepsItsStoredBlocksWhereTheLocalOnesAreDamaged() throws IOException {
    checkpoint(1 << 20, 2 << 20);
    String first = stored.segment();
    try (var file =
        new RandomAccessFile(directory.resolve("task/db/lasting-1.sst").toFile(), "rw")) {
      file.seek(file.length() - Long.BYTES);
      file.writeLong(0);
    }
    uploadedBytes = 0;
    for (int i = 0; i < 2 * SparseSegments.CHECKPOINTS_PER_SURVEY; i++) {
      checkpoint(1, 1);
      assertTrue(stored.uploadedBytes() < 270_000, stored::toString);
    }

    assertTrue(uploadedBytes > 3 * (256 << 10), uploadedBytes + " bytes were uploaded");
    assertTrue(stored.segments().contains(first));
    long unused = restoreFromNeededSegments();
  }
}
