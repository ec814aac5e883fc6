package io.cairn.statereader.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.ListState;
import io.cairn.api.Serializers;
import io.cairn.api.TaskBlocks;
import io.cairn.api.ValueState;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.SnapshotVerifier;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads a snapshot of format level 15 that has a changelog, a parent index and a part of a file.
 * Before barrier i of seven, its task deleted the value of key i - 1, wrote that of key i, appended
 * i to a list, and replaced all blocks by block i.
 */
class GoldenChangelogTest {
  private static final String ROOT = "jobs/1";

  @TempDir Path directory;
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private StoredSnapshot stored;

  @BeforeEach
  void load() throws IOException {
    String text;
    try (InputStream in = getClass().getResourceAsStream("/golden/changelog-level-15.hex")) {
      text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    }
    List<String> parts = List.of(text.substring(2).split("\n# ", -1));
    List<String> segments = new ArrayList<>();
    for (String part : parts.subList(1, parts.size())) {
      String name = part.substring(0, part.indexOf('\n'));
      byte[] content = HexFormat.of().parseHex(part.substring(name.length()).replace("\n", ""));
      if (name.equals(LocalSnapshot.LIST_FILE)) {
        Files.write(directory.resolve(name), content);
      } else {
        blobs.overwrite(ROOT + "/" + name, content);
        segments.add(name);
      }
    }
    String[] handle = parts.get(0).split(" ", -1);
    stored =
        new StoredSnapshot(
            handle[1],
            Long.parseLong(handle[2]),
            Integer.parseInt(handle[3]),
            Integer.parseInt(handle[4]),
            segments,
            0,
            0,
            Bytes.EMPTY);
  }

  @Test
  void theSnapshotHasEachNewPartOfTheFormat() throws IOException {
    List<SnapshotFile> files = LocalSnapshot.readList(directory).files();
    assertTrue(files.stream().anyMatch(SnapshotFile::isChangelog));
    assertTrue(files.stream().anyMatch(file -> !file.wholeName().equals(file.name())));
    byte[] segment = blobs.read(ROOT + "/" + stored.segment());
    assertEquals(
        "CRNINDX2\1",
        new String(segment, (int) stored.indexOffset(), 9, StandardCharsets.US_ASCII));
    var unused =
        new SnapshotVerifier(blobs, SnapshotVerifier.Depth.BLOCKS).verify(ROOT, "t/0", stored);
  }

  @Test
  void aRestoreReplaysTheChangelog() throws IOException {
    Path target = directory.resolve("restored");
    var unused =
        new SnapshotRestore(blobs).restore(new RestoreRequest(ROOT, "t/0", stored, target, null));
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore store =
            KeyedStateStore.open(target, StateSettings.of(resources, 1, 0, 1))) {
      ValueState<Long> value = store.value("v", Serializers.longs());
      ListState<Long> list = store.list("l", Serializers.longs());
      store.setCurrentKey(new byte[] {6});
      assertNull(value.get());
      store.setCurrentKey(new byte[] {7});
      assertEquals(7L, value.get());
      store.setCurrentKey(new byte[] {0});
      assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L), list.get());
      TaskBlocks blocks = store.blocks("b", "bytes");
      assertNull(blocks.get("s", 6));
      assertArrayEquals(new byte[] {7}, blocks.get("s", 7));
    }
  }

  @Test
  void theReaderOfStoredRowsAppliesTheChangelog() throws IOException {
    try (SnapshotReader reader = new SnapshotReader(blobs, ROOT, BlockCopies.none())) {
      StoredRows rows = new StoredRows(reader, "t/0", stored);
      RowCursor values = rows.rows("v", new byte[0], new byte[] {-1}, 100);
      assertTrue(values.next());
      assertEquals(7, values.key()[values.key().length - 1]);
      assertFalse(values.next());
    }
  }
}
