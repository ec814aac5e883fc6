package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.storage.state.KeyedStateStore;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Random;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the maps of SQL's rows with hash maps, through evictions and new caches. */
final class PackedMapsTest {
  private static final int SEEDS = Boolean.getBoolean("cairn.full") ? 30 : 2;
  private static final int KEYS = 5;
  private static final int NAMESPACES = 2;

  private final Map<Integer, Map<Integer, String>> model = new HashMap<>();
  private KeyBuilder<Integer> keys;
  private ObjectCache cache;
  private RowMapState<Integer, Integer, Integer, String> state;

  @ParameterizedTest
  @ValueSource(longs = {0, 20_000, 100_000_000})
  void randomCallsSeeWhatHashMapsHold(long cacheBytes) throws Exception {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
        model.clear();
        walk(stores.newStore(1), cacheBytes, new Random(seed));
      }
    }
  }

  private void open(KeyedStateStore store, long cacheBytes) {
    StateCatalog catalog =
        new StateCatalog(store.rows(), Stores.OPERATOR, 1, getClass().getClassLoader());
    keys = new KeyBuilder<>(IntSerializer.INSTANCE, catalog);
    cache = new ObjectCache(bytes -> cacheBytes);
    var maps = new MapSerializer<>(IntSerializer.INSTANCE, StringSerializer.INSTANCE);
    var parts = new RowState.Parts<>(catalog.rows("map"), keys, IntSerializer.INSTANCE, maps, null);
    state = new RowMapState<>(parts, new PackedMaps<>(parts, new CachedState.Caching(cache, true)));
  }

  private void walk(KeyedStateStore store, long cacheBytes, Random random) throws Exception {
    open(store, cacheBytes);
    for (int call = 0; call < 6_000; call++) {
      int key = random.nextInt(KEYS);
      cache.trim();
      keys.setKey(key, 0);
      for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
        int namespace = random.nextInt(NAMESPACES);
        state.setCurrentNamespace(namespace);
        step(
            model.computeIfAbsent(NAMESPACES * key + namespace, any -> new HashMap<>()),
            key,
            random);
      }
      if (random.nextInt(100) == 0) {
        cache.flush();
        if (random.nextBoolean()) {
          open(store, cacheBytes);
        }
      }
    }
  }

  private void step(Map<Integer, String> expected, int key, Random random) throws Exception {
    int mapKey = random.nextInt(3 + 20 * key);
    int choice = random.nextInt(1_000);
    if (choice < 10) {
      state.clear();
      expected.clear();
    } else if (choice < 12 && key == 0) {
      for (int more = 0; more < PackedMap.MAX_PAIRS + 10; more++) {
        state.put(more, "many");
        expected.put(more, "many");
      }
    } else if (choice < 450) {
      String value = choice < 30 ? null : "v".repeat(random.nextInt(20));
      state.put(mapKey, value);
      expected.put(mapKey, value);
    } else if (choice < 650) {
      state.remove(mapKey);
      expected.remove(mapKey);
    } else if (choice < 900) {
      assertEquals(expected.get(mapKey), state.get(mapKey));
      assertEquals(expected.containsKey(mapKey), state.contains(mapKey));
    } else if (choice < 930) {
      assertEquals(expected.isEmpty(), state.isEmpty());
    } else {
      iterate(expected, random);
    }
  }

  private void iterate(Map<Integer, String> expected, Random random) throws Exception {
    Map<Integer, String> before = new HashMap<>(expected);
    Map<Integer, String> seen = new HashMap<>();
    for (Iterator<Map.Entry<Integer, String>> entries = state.iterator(); entries.hasNext(); ) {
      Map.Entry<Integer, String> entry = entries.next();
      assertFalse(seen.containsKey(entry.getKey()));
      seen.put(entry.getKey(), entry.getValue());
      // A few long values make the map too large in the middle of the iteration.
      String value = "w".repeat(before.size() < 100 && random.nextInt(60) == 0 ? 600_000 : 3);
      int choice = random.nextInt(8);
      if (choice == 0) {
        entries.remove();
        expected.remove(entry.getKey());
      } else if (choice == 1) {
        entry.setValue(value);
        expected.put(entry.getKey(), value);
      } else if (choice == 2) {
        state.put(entry.getKey(), value);
        expected.put(entry.getKey(), value);
      }
    }
    assertEquals(before, seen);
  }
}
