package io.cairn.storage.state.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.TaskBlocks;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockRowsTest {
  @TempDir private Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private final StateSettings settings = StateSettings.of(resources, 16, 0, 1);
  private final byte[] block = new byte[100_000];
  private KeyedStateStore store;
  private TaskBlocks blocks;
  private int snapshots;

  /** Leaves the blocks 1 and 2 in a compacted file, which RocksDB can drop as a whole. */
  @BeforeEach
  void compactTwoBlocks() throws Exception {
    new Random(1).nextBytes(block);
    store = KeyedStateStore.open(directory.resolve("state"), settings);
    blocks = store.blocks("b", "bytes");
    blocks.put("s", 1, block);
    blocks.put("s", 2, block);
    compact();
  }

  private void compact() throws Exception {
    StateDatabase database = store.existingDatabase();
    database.flush();
    database.db().compactRange(database.handle("b"));
  }

  @AfterEach
  void close() {
    store.close();
    resources.close();
  }

  private PendingSnapshot begin() throws IOException {
    return store.beginSnapshot(directory.resolve("snapshot-" + ++snapshots));
  }

  private void assertHas(Map<String, Long> series, LocalSnapshot snapshot) throws IOException {
    CompletenessCheck.check(snapshot.directory(), "t/0");
    try (KeyedStateStore restored = KeyedStateStore.open(snapshot.directory(), settings)) {
      assertEquals(series, restored.blocks("b", "bytes").series());
    }
  }

  @Test
  void aSnapshotInProgressKeepsTheBlocksThatAreRemovedAfterItsBarrier() throws IOException {
    PendingSnapshot pending = begin();
    blocks.removeUpTo("s", 2);

    assertHas(Map.of("s", 1L), pending.finish());
  }

  @Test
  void theFilesOfRemovedBlocksAreNotInTheNextSnapshot() throws IOException {
    assertTrue(begin().finish().stateBytes() > 2L * block.length);
    blocks.put("s", 3, block);
    blocks.removeUpTo("s", 2);

    LocalSnapshot next = begin().finish();
    assertTrue(next.stateBytes() < 2L * block.length, next::toString);
    assertHas(Map.of("s", 3L), next);
  }

  @Test
  void aNumberThatIsUsedAgainIsNotDroppedWithTheRemovedBlocks() throws Exception {
    blocks.removeUpTo("s", 2);
    blocks.put("s", 0, block);
    compact();

    assertHas(Map.of("s", 0L), begin().finish());
  }
}
