package io.cairn.statereader.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.TaskBlocks;
import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** The rows of a job as plain sorted maps, and the checks of stores and snapshots against them. */
final class ModelState {
  static final int GROUPS = 12;
  static final int KEYS = 360;
  static final int BLOCKS = 16;
  static final String BLOCK_STATE = "blocks";
  static final List<String> TABLES = List.of("t0", "t1", "t2");

  private final Map<String, NavigableMap<byte[], byte[]>> families = new TreeMap<>();

  ModelState copy() {
    ModelState copy = new ModelState();
    families.forEach((name, rows) -> copy.of(name).putAll(rows));
    return copy;
  }

  NavigableMap<byte[], byte[]> of(String name) {
    return families.computeIfAbsent(name, absent -> new TreeMap<>(Arrays::compareUnsigned));
  }

  static RowKey key(int key) {
    byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
    return new RowKey().set(key % GROUPS, bytes, 0, bytes.length, bytes.length);
  }

  static byte[] row(int key) {
    return ByteBuffer.allocate(10).putShort((short) (key % GROUPS)).putInt(4).putInt(key).array();
  }

  /** Returns the name of the series of blocks that is in a key group. */
  static String series(int group) {
    return String.valueOf((char) ('a' + group));
  }

  static byte[] blockRow(int group, long number) {
    ByteBuffer row = ByteBuffer.allocate(15).putShort((short) group).putInt(1 + Long.BYTES);
    return row.put((byte) ('a' + group)).putLong(number).array();
  }

  /** Compares every row that a task may have. */
  void assertIsIn(KeyedStateStore store, TaskBlocks blocks, KeyGroupRange range) {
    for (String table : TABLES) {
      Rows rows = store.rows().open(table);
      for (int key = 0; key < KEYS; key++) {
        if (range.contains(key % GROUPS)) {
          ByteRange found = rows.get(key(key));
          assertArrayEquals(
              of(table).get(row(key)),
              found == null ? null : found.toByteArray(),
              table + "/" + key);
        }
      }
    }
    for (int group = range.first(); group <= range.last(); group++) {
      for (long number = 0; number < BLOCKS; number++) {
        assertArrayEquals(
            of(BLOCK_STATE).get(blockRow(group, number)), blocks.get(series(group), number));
      }
    }
  }

  /** Compares a scan, a scan of sizes, some skips and the search for traces. */
  void assertIsIn(StoredRows stored, String name, String family, KeyGroupRange range, Random random)
      throws IOException {
    byte[] from = {0, (byte) range.first()};
    byte[] until = {0, (byte) (range.last() + 1)};
    NavigableMap<byte[], byte[]> expected = of(name).subMap(from, true, until, false);
    RowCursor rows = stored.rows(family, from, until, 1 << 20);
    RowCursor sizes = stored.rows(family, from, until, StoredRows.SIZES_ONLY);
    for (Map.Entry<byte[], byte[]> row : expected.entrySet()) {
      assertTrue(rows.next() && sizes.next(), name);
      assertArrayEquals(row.getKey(), rows.key(), name);
      assertArrayEquals(row.getValue(), rows.value(), name);
      assertEquals(row.getValue().length, sizes.valueBytes(), name);
    }
    assertFalse(rows.next() || sizes.next(), name);

    RowCursor.Seekable skipping = stored.rows(family, from, until, 1 << 20);
    for (byte[] key : expected.keySet()) {
      if (random.nextInt(4) == 0) {
        skipping.skipTo(key);
        assertTrue(skipping.next());
        assertArrayEquals(expected.get(key), skipping.value(), name);
        if (random.nextInt(8) == 0) {
          assertTrue(stored.has(tracesOf(key)), name);
        }
      }
    }
  }

  static KeyTraces tracesOf(byte[] row) {
    return new KeyTraces(row[1], Bytes.copyOf(Arrays.copyOfRange(row, Short.BYTES, row.length)));
  }
}
