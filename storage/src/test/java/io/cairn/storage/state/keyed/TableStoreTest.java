package io.cairn.storage.state.keyed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.StateInspector;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rows.EncodedKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TableStoreTest {
  private static final int KEY_GROUPS = 4;
  private static final byte[] VALUE = {1, 2, 3};

  @TempDir Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private KeyedStateStore store;

  @BeforeEach
  void open() throws IOException {
    open("first");
  }

  private void open(String name) throws IOException {
    store =
        KeyedStateStore.open(
            directory.resolve(name), StateSettings.of(resources, KEY_GROUPS, 0, 2));
  }

  @AfterEach
  void close() {
    store.close();
    resources.close();
  }

  private void restore() throws IOException {
    store.snapshotLocal(directory.resolve("snapshot"));
    store.close();
    open("snapshot");
  }

  private static RowKey key(String prefix, String suffix) {
    byte[] bytes = (prefix + suffix).getBytes(UTF_8);
    return new RowKey().set(prefix.hashCode() & 1, bytes, 0, prefix.length(), bytes.length);
  }

  private static void put(Rows table, String prefix, String suffix) {
    table.put(key(prefix, suffix), VALUE, 0, VALUE.length);
  }

  @Test
  void tablesWhoseNamesAreLongOrSimilarStayApart() throws IOException {
    List<String> names =
        List.of("a b", "a/b", "A b", "default", "x".repeat(RowStore.MAX_NAME_CHARS), "map<\n€");
    names.forEach(name -> put(store.rows().open(name), name, ""));
    restore();
    assertEquals(Set.copyOf(names), store.rows().names());
    for (String name : names) {
      RowCursor rows = store.rows().open(name).cursor(RowKey.firstOf(0), 1, 10);
      assertTrue(rows.next());
      assertArrayEquals(name.getBytes(UTF_8), rows.key().copy().array());
      assertFalse(rows.next());
    }
  }

  @Test
  void theNameOfATablesStateNeverChanges() {
    assertEquals(
        "rows.flink-0a-left-records.e9fd4fbc9ee76c71",
        TableStore.stateName("flink/0a/Left records"));
  }

  @Test
  void invalidNamesForeignKeyGroupsAndTooManyTablesAreRefused() {
    RowStore tables = store.rows();
    for (String name : List.of("", "\ud800", "x".repeat(RowStore.MAX_NAME_CHARS + 1))) {
      assertThrows(IllegalArgumentException.class, () -> tables.open(name));
    }
    Rows table = tables.open("t0");
    assertThrows(IllegalArgumentException.class, () -> table.delete(RowKey.firstOf(2)));
    assertThrows(IllegalArgumentException.class, () -> table.cursor(RowKey.firstOf(0), 2, 1));
    assertThrows(
        IllegalArgumentException.class, () -> table.setMetadata(new TableMetadata(1, 0, VALUE)));
    for (int i = 1; i < RowStore.MAX_TABLES; i++) {
      var unused = tables.open("t" + i);
    }
    assertThrows(IllegalStateException.class, () -> tables.open("one more"));
  }

  @Test
  void aDroppedTableIsUnusableAndCanBeOpenedAgainEmpty() {
    Rows table = store.rows().open("table");
    put(table, "a", "");
    table.setMetadata(new TableMetadata(0, 1, VALUE));
    assertTrue(store.rows().drop("table"));
    assertThrows(IllegalStateException.class, () -> table.get(key("a", "")));
    assertFalse(store.rows().drop("table"));
    assertNull(store.rows().open("table").get(key("a", "")));
    assertEquals(List.of(), store.rows().open("table").metadata());
  }

  @Test
  void rowsThatAreDeletedBeforeTheyAreFlushedNeverReachRocksDb() {
    Rows table = store.rows().open("table");
    assertFalse(table.prefixCursor(key("a", ""), 1).next());
    for (int i = 0; i < 5_000; i++) {
      put(table, "a", "row" + i);
      table.append(key("a", "row" + i), VALUE, 0, 1);
      assertEquals(VALUE.length + 1, table.get(key("a", "row" + i)).length());
      assertTrue(table.prefixCursor(key("a", ""), 1).next());
      table.delete(key("a", "row" + i));
    }
    assertFalse(table.cursor(RowKey.firstOf(0), 1, 1).next()); // This flushes the cache.
    // Only a row that existed when the cache was full may have been written, with its tombstone.
    assertTrue(store.writeBufferBytes() < 16 << 10, store.writeBufferBytes() + " bytes");
  }

  @Test
  void theFilterLearnsRestoredRowsFromReadsThatFindNothing() throws IOException {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, 0, 2);
    try (StateDatabase database = StateDatabase.open(directory.resolve("db"), settings)) {
      StateFamily stored = database.family("rows", "rows");
      EncodedKey row = new EncodedKey();
      for (int i = 0; i < 6_000; i++) {
        stored.put(row.set(key("p" + i, "s")).toByteArray(), VALUE);
      }
      TableFamily family =
          new TableFamily(() -> stored, true, settings.range(), resources.rowCacheBudget());
      family.filterPrefixes();
      int reads = 0;
      EncodedKey prefix = new EncodedKey();
      for (int i = 0; i < 6_000; i++) {
        assertTrue(family.mayHave(row.set(key("p" + i, "s"))));
        assertTrue(family.mayHave(prefix.setPrefixOf(row.bytes(), 0)));
        if (family.mayHave(row.set(key("p" + i, "absent")))) {
          reads++;
          family.missed();
        }
      }
      assertTrue(reads > 100 && reads < 1_500, reads + " reads of absent rows");
    }
  }

  @Test
  void theInspectorShowsATablesNameAndPrefixes() throws IOException {
    Rows table = store.rows().open("Orders by user");
    put(table, "bob", "1");
    put(table, "bob", "2");
    store.snapshotLocal(directory.resolve("snapshot"));
    try (StateInspector inspector = StateInspector.open(directory.resolve("snapshot"))) {
      StateInspector.Found found = inspector.states().get(0);
      assertEquals("rows of Orders by user", found.schema());
      List<StateInspector.FoundKey> keys = inspector.keys(found.name(), 10);
      assertEquals(1, keys.size());
      assertArrayEquals("bob".getBytes(UTF_8), keys.get(0).key().toByteArray());
    }
  }
}
