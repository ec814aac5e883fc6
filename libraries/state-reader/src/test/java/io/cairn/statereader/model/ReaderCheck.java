package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.statereader.rows.KeyTraces;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.SnapshotVerifier;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StoreInternals;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Holds the reader of stored snapshots, which has no RocksDB, against a restored store. */
final class ReaderCheck {
  private static final byte[] FROM = {};
  private static final byte[] UNTIL = {-1};

  private ReaderCheck() {}

  /** Does what {@code cairn checkpoint verify} does, and compares the rows of each state. */
  static void compare(
      InMemoryBlobStore blobs, Checkpoint checkpoint, int task, KeyedStateStore restored, Dice dice)
      throws IOException {
    StoredSnapshot snapshot = checkpoint.stored.get(task);
    SnapshotVerifier verifier = new SnapshotVerifier(blobs, SnapshotVerifier.Depth.BLOCKS);
    var unused = verifier.verify(checkpoint.root(), "t/" + task, snapshot);
    assertEquals(List.of(), verifier.verifyRest());
    try (SnapshotReader reader = new SnapshotReader(blobs, checkpoint.root(), BlockCopies.none())) {
      StoredRows stored = new StoredRows(reader, "t/" + task, snapshot);
      stored.checkComplete();
      for (var family : StoreInternals.rows(restored).entrySet()) {
        compareScans(stored, family.getKey(), family.getValue());
        compareSkips(stored, family.getKey(), family.getValue(), dice);
      }
    }
  }

  private static void compareScans(
      StoredRows stored, String family, List<Map.Entry<byte[], byte[]>> expected)
      throws IOException {
    RowCursor rows = stored.rows(family, FROM, UNTIL, Integer.MAX_VALUE);
    RowCursor sizes = stored.rows(family, FROM, UNTIL, StoredRows.SIZES_ONLY);
    for (Map.Entry<byte[], byte[]> row : expected) {
      assertTrue(rows.next() && sizes.next(), family);
      assertArrayEquals(row.getKey(), rows.key(), family);
      assertArrayEquals(row.getValue(), rows.value(), family);
      assertEquals(row.getValue().length, sizes.valueBytes(), family);
    }
    assertFalse(rows.next() || sizes.next(), family);
  }

  private static void compareSkips(
      StoredRows stored, String family, List<Map.Entry<byte[], byte[]>> expected, Dice dice)
      throws IOException {
    RowCursor.Seekable skipping = stored.rows(family, FROM, UNTIL, Integer.MAX_VALUE);
    for (Map.Entry<byte[], byte[]> row : expected) {
      if (dice.oneIn(16)) {
        byte[] key = row.getKey();
        skipping.skipTo(key);
        assertTrue(skipping.next(), family);
        assertArrayEquals(row.getValue(), skipping.value(), family);
        Bytes afterGroup = Bytes.copyOf(Arrays.copyOfRange(key, Short.BYTES, key.length));
        assertTrue(!dice.oneIn(16) || stored.has(new KeyTraces(key[1], afterGroup)), family);
      }
    }
  }
}
