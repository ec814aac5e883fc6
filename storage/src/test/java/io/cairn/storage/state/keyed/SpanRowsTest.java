package io.cairn.storage.state.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.SpanState;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpanRowsTest {
  private static final int KEY_GROUPS = 4;
  private static final int KEYS = 20;

  @TempDir Path directory;

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static KeyedStateStore open(StateResources resources, Path place) throws Exception {
    return KeyedStateStore.open(place, StateSettings.of(resources, KEY_GROUPS, 0, 1));
  }

  private static SpanState<Integer, String> spans(KeyedStateStore store) {
    return store.spans("spans", Serializers.integers(), Serializers.string());
  }

  /** Spans are forgotten at random, and the store goes on from its snapshots. */
  @Test
  void aRandomWalkFindsWhatAMapHolds() throws Exception {
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      for (long seed = 1; seed <= 3; seed++) {
        Random random = new Random(seed);
        Path place = directory.resolve("walk-" + seed);
        KeyedStateStore store = open(resources, place.resolve("0"));
        SpanState<Integer, String> spans = spans(store);
        Map<List<Long>, String> model = new TreeMap<>(SpanRowsTest::compare);
        long present = -5;
        for (int step = 1; step <= 5_000; step++) {
          int key = random.nextInt(KEYS);
          long span = present + random.nextInt(5);
          int mapKey = random.nextInt(3);
          store.setCurrentKey(key(key));
          List<Long> entry = List.of(span, (long) key, (long) mapKey);
          switch (random.nextInt(8)) {
            case 0 -> {
              spans.remove(span, mapKey);
              model.remove(entry);
            }
            case 1, 2, 3 -> {
              spans.put(span, mapKey, "v" + step);
              model.put(entry, "v" + step);
            }
            default -> assertEquals(model.get(entry), spans.get(span, mapKey), "seed " + seed);
          }
          if (step % 100 == 0) {
            present++;
            long before = present;
            model.keySet().removeIf(each -> each.get(0) < before);
            for (int each = 0; each < KEYS; each++) {
              store.setCurrentKey(key(each));
              spans.forgetBefore(present);
            }
            assertNull(spans.get(present - 1, 0));
          }
          if (step % 901 == 0) {
            Path next = place.resolve(Integer.toString(step));
            var unused = store.snapshotLocal(next);
            store.close();
            store = open(resources, next);
            spans = spans(store);
          }
        }
        TreeSet<Integer> keys = new TreeSet<>();
        store.forEachKey("spans", (key, group) -> keys.add(ByteBuffer.wrap(key).getInt()));
        TreeSet<Integer> expected = new TreeSet<>();
        model.keySet().forEach(each -> expected.add(each.get(1).intValue()));
        assertEquals(expected, keys, "seed " + seed);
        store.close();
      }
    }
  }

  @Test
  void whicheverKeyGroupHasTheNewestSpanItIsFoundAfterARestore() throws Exception {
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      for (int ahead = 0; ahead < KEYS; ahead++) {
        Path snapshot = directory.resolve("snapshot-" + ahead);
        try (KeyedStateStore store = open(resources, directory.resolve("store-" + ahead))) {
          SpanState<Integer, String> spans = spans(store);
          for (int key = 0; key < KEYS; key++) {
            store.setCurrentKey(key(key));
            spans.put(key == ahead ? 9 : 1, 0, "kept");
          }
          var unused = store.snapshotLocal(snapshot);
        }
        try (KeyedStateStore store = open(resources, snapshot)) {
          SpanState<Integer, String> spans = spans(store);
          store.setCurrentKey(key(ahead));
          assertEquals("kept", spans.get(9, 0), "key " + ahead);
        }
      }
    }
  }

  private static int compare(List<Long> one, List<Long> other) {
    return one.toString().compareTo(other.toString());
  }

  @Test
  void whatWasWrittenAndForgottenBetweenSnapshotsTakesNoPlace() throws Exception {
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore store = open(resources, directory.resolve("store"))) {
      SpanState<Integer, String> spans = spans(store);
      for (int key = 0; key < 100_000; key++) {
        store.setCurrentKey(key(key));
        spans.put(key < 50_000 ? 1 : 2, 0, "some text that takes some place");
        spans.forgetBefore(3);
      }
      assertTrue(store.snapshotLocal(directory.resolve("snapshot")).stateBytes() < 64 << 10);
    }
  }

  @Test
  void aMapIsReadFromAnEntryOn() throws Exception {
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore store = open(resources, directory.resolve("store"))) {
      MapState<Long, String> map = store.map("map", Serializers.longs(), Serializers.string());
      for (int key = 0; key < 3; key++) {
        store.setCurrentKey(key(key));
        for (long entry = 0; entry < 1_000; entry += 10) {
          map.put(entry, key + ":" + entry);
        }
      }
      store.setCurrentKey(key(1));
      List<String> found = new ArrayList<>();
      map.forEachFrom(
          255L,
          (entry, value) -> {
            found.add(value);
            return found.size() < 3;
          });
      assertEquals(List.of("1:260", "1:270", "1:280"), found);
      found.clear();
      map.forEachFrom(985L, (entry, value) -> found.add(value));
      assertEquals(List.of("1:990"), found);
    }
  }
}
