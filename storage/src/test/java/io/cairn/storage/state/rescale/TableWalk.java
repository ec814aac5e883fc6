package io.cairn.storage.state.rescale;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.ByteRange;
import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.Rows;
import io.cairn.api.bare.TableMetadata;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.Trees;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rows.EncodedKey;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/**
 * An operator's tasks with tables that change at random, and sorted maps of what they must hold.
 */
public final class TableWalk implements AutoCloseable {
  private static final int KEY_GROUPS = 12;
  private static final List<String> TABLES = List.of("values", "Maps / Größe", "rare");

  private static final Comparator<RowKey> ORDER =
      Comparator.comparingInt(RowKey::keyGroup)
          .thenComparingInt(RowKey::prefixLength)
          .thenComparing(key -> key.copy().array(), Arrays::compareUnsigned);

  private final Path directory;
  private final StateResources resources;
  private final Random random;
  private final int prefixes;
  private final int valueBytes;
  private final Map<String, NavigableMap<RowKey, byte[]>> rows = new TreeMap<>();
  private final Map<String, byte[][]> metadata = new TreeMap<>();
  private List<KeyedStateStore> tasks = new ArrayList<>();
  private RowKey recent = RowKey.firstOf(0);
  private int directories;

  /**
   * Starts with two tasks.
   *
   * @param prefixes the number of different prefixes in each table
   * @param valueBytes the usual maximum length of a value
   */
  public TableWalk(
      Path directory, StateResources resources, long seed, int prefixes, int valueBytes)
      throws IOException {
    this.directory = directory;
    this.resources = resources;
    this.random = new Random(seed);
    this.prefixes = prefixes;
    this.valueBytes = valueBytes;
    for (String table : TABLES) {
      rows.put(table, new TreeMap<>(ORDER));
      metadata.put(table, new byte[KEY_GROUPS][]);
    }
    for (int i = 0; i < 2; i++) {
      tasks.add(KeyedStateStore.open(newDirectory(), settings(i, 2)));
    }
  }

  public void change(int steps) throws IOException {
    for (int step = 0; step < steps; step++) {
      String name = TABLES.get(random.nextInt(500) == 0 ? 2 : random.nextInt(2));
      RowKey key = random.nextInt(3) == 0 ? recent : randomKey();
      recent = key;
      RowStore store = owner(key.keyGroup()).rows();
      int choice = random.nextInt(20_000);
      if (choice == 0) {
        drop(store, name);
      } else if (choice < 3) {
        owner(key.keyGroup()).snapshotLocal(newDirectory());
      } else if (choice < 10 || name.equals("rare")) {
        byte[] bytes = bytes(random.nextInt(4));
        int first = random.nextBoolean() ? store.firstKeyGroup() : key.keyGroup();
        int last = random.nextBoolean() ? store.lastKeyGroup() : key.keyGroup();
        store.open(name).setMetadata(new TableMetadata(first, last, bytes));
        Arrays.fill(metadata.get(name), first, last + 1, bytes);
        use(store, name, key);
      } else {
        use(store, name, key);
      }
    }
  }

  private void use(RowStore store, String name, RowKey key) {
    Rows table = store.open(name);
    NavigableMap<RowKey, byte[]> model = rows.get(name);
    int choice = random.nextInt(1_000);
    if (choice < 250) {
      byte[] value = choice < 20 ? model.getOrDefault(key, new byte[0]) : randomValue();
      if (choice % 3 == 0) {
        table.putUncached(key, shifted(value), 1, value.length);
      } else {
        table.put(key, shifted(value), 1, value.length);
      }
      model.put(key, value);
    } else if (choice < 400) {
      byte[] value = randomValue();
      table.append(key, shifted(value), 1, value.length);
      model.merge(
          key, value, (a, b) -> ByteBuffer.allocate(a.length + b.length).put(a).put(b).array());
    } else if (choice < 580) {
      table.delete(key);
      model.remove(key);
    } else if (choice < 850 || name.equals("values")) {
      assertTrue(choice % 2 == 0 || table.mayHave(key) || !model.containsKey(key));
      ByteRange found = table.get(key);
      assertArrayEquals(model.get(key), found == null ? null : found.toByteArray());
    } else if (choice < 999) {
      scanPrefix(table, model, key);
    } else {
      RowKey end = RowKey.firstOf(key.keyGroup() + 1);
      compare(model.subMap(key, end), table.cursor(key, key.keyGroup(), 1 + random.nextInt(200)));
    }
  }

  private void scanPrefix(Rows table, NavigableMap<RowKey, byte[]> model, RowKey key) {
    int length = key.prefixLength();
    RowKey first = new RowKey().set(key.keyGroup(), key.array(), key.offset(), length, length);
    RowKey from = random.nextInt(4) == 0 ? key : first;
    byte[] end = Arrays.copyOf(first.copy().array(), length + 4);
    Arrays.fill(end, length, end.length, (byte) 0xff);
    Map<RowKey, byte[]> expected =
        model.subMap(from, new RowKey().set(key.keyGroup(), end, 0, length, end.length));
    assertTrue(random.nextBoolean() || table.mayHavePrefix(key) || expected.isEmpty());
    RowCursor cursor = table.prefixCursor(from, random.nextBoolean() ? 128 : 1 + random.nextInt(9));
    if (random.nextInt(3) == 0) {
      assertEquals(!expected.isEmpty(), cursor.next());
    } else if (random.nextInt(50) == 0) {
      List<RowKey> deleted = new ArrayList<>();
      while (cursor.next()) {
        deleted.add(cursor.key().copy());
        table.delete(cursor.key());
      }
      assertEquals(expected.size(), deleted.size());
      deleted.forEach(model::remove);
    } else {
      compare(expected, cursor);
    }
  }

  private void drop(RowStore store, String name) {
    assertEquals(store.names().contains(name), store.drop(name));
    assertFalse(store.names().contains(name));
    owned(store, name).clear();
    Arrays.fill(metadata.get(name), store.firstKeyGroup(), store.lastKeyGroup() + 1, null);
  }

  /** Restores all tasks from snapshots, each of which is followed by writes that must be lost. */
  public void restore(int parallelism) throws IOException {
    List<StatePart> snapshots = new ArrayList<>();
    for (KeyedStateStore task : tasks) {
      RowStore store = task.rows();
      Path snapshot = newDirectory();
      PendingSnapshot pending = task.beginSnapshot(snapshot);
      for (String name : store.names()) {
        owned(store, name).keySet().stream().limit(20).forEach(store.open(name)::delete);
        store
            .open(name)
            .cursor(RowKey.firstOf(store.lastKeyGroup()), store.lastKeyGroup(), 1)
            .next();
        store
            .open(name)
            .setMetadata(new TableMetadata(store.firstKeyGroup(), store.lastKeyGroup(), bytes(9)));
      }
      pending.finish();
      snapshots.add(new StatePart(snapshot, settings(snapshots.size(), tasks.size()).range()));
      task.close();
    }
    tasks = new ArrayList<>();
    for (int i = 0; i < parallelism; i++) {
      tasks.add(restored(snapshots, i, parallelism));
    }
  }

  private KeyedStateStore restored(List<StatePart> snapshots, int instance, int parallelism)
      throws IOException {
    StateSettings settings = settings(instance, parallelism);
    if (parallelism == snapshots.size()) {
      return KeyedStateStore.open(snapshots.get(instance).directory(), settings);
    }
    List<StatePart> parts = new ArrayList<>();
    for (StatePart snapshot : snapshots) {
      Path copy = newDirectory();
      Trees.copy(snapshot.directory(), copy);
      parts.add(new StatePart(copy, snapshot.range()));
    }
    RescaleRequest request =
        new RescaleRequest(newDirectory(), settings, instance, parallelism, parts);
    if (random.nextInt(4) > 0) {
      return KeyedStateStore.openRescaled(request);
    }
    StateRescale.assemble(request, RowCopy::move);
    return KeyedStateStore.open(request.target(), settings);
  }

  /** Compares all rows and all metadata. */
  public void verify() {
    for (KeyedStateStore task : tasks) {
      RowStore store = task.rows();
      for (String name : TABLES) {
        Map<RowKey, byte[]> expected = owned(store, name);
        assertTrue(expected.isEmpty() || store.names().contains(name), name);
        Rows table = store.open(name);
        compare(
            expected,
            table.cursor(RowKey.firstOf(store.firstKeyGroup()), store.lastKeyGroup(), 99));
        byte[][] found = new byte[KEY_GROUPS][];
        for (TableMetadata each : table.metadata()) {
          for (int group = each.firstKeyGroup(); group <= each.lastKeyGroup(); group++) {
            assertEquals(null, found[group], "two entries of metadata for one key group");
            found[group] = each.bytes();
          }
        }
        for (int group = 0; group < KEY_GROUPS; group++) {
          assertArrayEquals(owner(group) == task ? metadata.get(name)[group] : null, found[group]);
        }
      }
    }
  }

  private static void compare(Map<RowKey, byte[]> expected, RowCursor cursor) {
    for (Map.Entry<RowKey, byte[]> row : expected.entrySet()) {
      assertTrue(cursor.next(), "a row is missing");
      assertEquals(0, ORDER.compare(row.getKey(), cursor.key()));
      assertArrayEquals(row.getValue(), cursor.value().toByteArray());
    }
    assertFalse(cursor.next(), "a row is left over");
  }

  private Map<RowKey, byte[]> owned(RowStore store, String name) {
    return rows.get(name)
        .subMap(RowKey.firstOf(store.firstKeyGroup()), RowKey.firstOf(store.lastKeyGroup() + 1));
  }

  /** Returns a key. One prefix has many rows, and the keys of another are too large to cache. */
  private RowKey randomKey() {
    boolean crowded = random.nextInt(20) == 0;
    int prefix = crowded ? 0 : random.nextInt(prefixes);
    boolean huge = prefix == 1 && valueBytes > 100;
    int prefixLength = prefix == 0 ? 0 : huge ? EncodedKey.MAX_ENTRY_BYTES : 2 + prefix % 2;
    int suffix = random.nextInt(crowded ? Math.min(prefixes, 400) : 6);
    int suffixLength = Math.min(suffix, 2);
    byte[] bytes = new byte[prefixLength + 5];
    ByteBuffer.wrap(bytes).putShort(1, (short) ~prefix).putShort(1 + prefixLength, (short) suffix);
    return new RowKey()
        .set(prefix % KEY_GROUPS, bytes, 1, prefixLength, prefixLength + suffixLength);
  }

  /** Returns a value that is rarely larger than the cache's entries or the write buffer. */
  private byte[] randomValue() {
    boolean large = valueBytes > 100 && random.nextInt(150) == 0;
    return bytes(random.nextInt(large ? 80_000 : valueBytes));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) random.nextInt());
    for (int i = 0; i < length; i += 1 + i) {
      bytes[i] = (byte) random.nextInt();
    }
    return bytes;
  }

  private static byte[] shifted(byte[] value) {
    return ByteBuffer.allocate(value.length + 2).put((byte) 7).put(value).array();
  }

  private StateSettings settings(int instance, int parallelism) {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, instance, parallelism);
    return random.nextInt(4) > 0 ? settings : settings.withSmallStateBytes(0);
  }

  private KeyedStateStore owner(int keyGroup) {
    return tasks.get(KeyGroups.ownerOf(keyGroup, KEY_GROUPS, tasks.size()));
  }

  private Path newDirectory() {
    return directory.resolve("d" + directories++);
  }

  @Override
  public void close() {
    tasks.forEach(KeyedStateStore::close);
  }
}
