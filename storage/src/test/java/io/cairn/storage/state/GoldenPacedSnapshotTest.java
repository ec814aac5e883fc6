package io.cairn.storage.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.RestoreResult;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a stored snapshot that uses everything that format level 9 added. Its rows are in level
 * 47 of RocksDB, its SST files have been renamed, and the file {@code db/000099.sst} is uploaded
 * ahead. The golden file must never change.
 */
class GoldenPacedSnapshotTest {

  private static final String SEGMENT = "segments/1-1-a1-ee878f37-4ac2-4eae-826a-d8e92595779a.seg";
  private static final StoredSnapshot HANDLE =
      new StoredSnapshot(SEGMENT, 8657, 534, 427528419, List.of(SEGMENT), 5212, 9120, Bytes.EMPTY);

  @TempDir private Path directory;

  @Test
  void itsRowsAreRestoredWithoutTheFileAhead() throws IOException {
    restore();
    assertFalse(Files.exists(directory.resolve("state/db/000099.sst")));
    try (StateResources resources = StateResources.ofDefaultSizes();
        UploadedTask task =
            new UploadedTask(directory.resolve("state"), StateSettings.of(resources, 16, 0, 1))) {
      task.assertHolds(Map.of(1, 11L, 2, 12L));
    }
  }

  @Test
  void aRenamedFileIsStillRecognizedByItsFirstWriterAndName() throws IOException {
    SnapshotFile renamed = restore().local().files().get(0);
    SnapshotFile original =
        new SnapshotFile(
            "db/000001.sst", new UUID(0x4000, 2), renamed.length(), renamed.crc32c(), true);
    assertEquals("db/000010.sst", renamed.name());
    assertEquals(original.contentId(), renamed.contentId());
  }

  private RestoreResult restore() throws IOException {
    InMemoryBlobStore store = new InMemoryBlobStore();
    try (InputStream in = getClass().getResourceAsStream("/golden/paced-snapshot-level-9.hex")) {
      String hex = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII);
      store.overwrite(
          UploadedTask.JOB_ROOT + "/" + SEGMENT,
          HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
    }
    return new SnapshotRestore(store)
        .restore(
            new RestoreRequest(
                UploadedTask.JOB_ROOT, "count/0", HANDLE, directory.resolve("state"), null));
  }
}
