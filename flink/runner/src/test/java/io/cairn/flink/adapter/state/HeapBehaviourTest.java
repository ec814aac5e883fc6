package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyedStateBackend;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares state that holds objects with Flink's heap backend, through evictions and restores. */
@Tag("slow")
final class HeapBehaviourTest {
  private static final int SEEDS = Boolean.getBoolean("cairn.full") ? 30 : 1;
  private static final VoidNamespaceSerializer NAMESPACES = VoidNamespaceSerializer.INSTANCE;

  /** Its version is stored, but is no part of its identity. */
  public static final class Item {
    public int id;
    public int version;

    static Item of(int id, int version) {
      Item item = new Item();
      item.id = id;
      item.version = version;
      return item;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Item item && item.id == id;
    }

    @Override
    public int hashCode() {
      return id;
    }

    @Override
    public String toString() {
      return id + "." + version;
    }
  }

  /** The states of one backend. The map {@code large} outgrows what is kept in memory. */
  private record States(
      ValueState<Item> value,
      ListState<Item> list,
      MapState<Item, Item> map,
      MapState<Integer, Item> large) {
    static States of(KeyedStateBackend<String> backend) throws Exception {
      VoidNamespace none = VoidNamespace.INSTANCE;
      return new States(
          backend.getPartitionedState(
              none, NAMESPACES, new ValueStateDescriptor<>("value", Item.class)),
          backend.getPartitionedState(
              none, NAMESPACES, new ListStateDescriptor<>("list", Item.class)),
          backend.getPartitionedState(
              none, NAMESPACES, new MapStateDescriptor<>("map", Item.class, Item.class)),
          backend.getPartitionedState(
              none, NAMESPACES, new MapStateDescriptor<>("large", Integer.class, Item.class)));
    }

    /** Does what an operator may do in one call, and returns what it has seen. */
    String call(Random random) throws Exception {
      List<Object> seen = new ArrayList<>();
      for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
        Item item = Item.of(random.nextInt(8), random.nextInt(100));
        int choice = random.nextInt(12);
        switch (random.nextInt(4)) {
          case 0 -> useValue(choice, item, seen);
          case 1 -> useList(choice, item, seen);
          case 2 -> useMap(map, Item.of(item.id, item.version), choice, item, seen);
          default -> useLargeMap(random, choice, item, seen);
        }
        item.version++; // It may be a part of the state by now.
      }
      return seen.toString();
    }

    private static void change(Item item, List<Object> seen) {
      seen.add(item == null ? null : item.version++);
    }

    private void useValue(int choice, Item item, List<Object> seen) throws IOException {
      switch (choice) {
        case 0 -> value.clear();
        case 1, 2, 3 -> value.update(item);
        default -> change(value.value(), seen);
      }
    }

    private Iterable<Item> elements() throws Exception {
      return Objects.requireNonNullElse(list.get(), List.of());
    }

    private void useList(int choice, Item item, List<Object> seen) throws Exception {
      switch (choice) {
        case 0 -> list.clear();
        case 1 -> list.update(List.of(item));
        case 2, 3 -> elements().forEach(element -> change(element, seen));
        case 4, 5 -> elements().forEach(element -> seen.add(element.toString()));
        case 6 -> {
          Iterator<Item> elements = elements().iterator();
          if (elements.hasNext()) {
            seen.add(elements.next().toString());
            elements.remove();
          }
        }
        default -> list.add(item);
      }
    }

    private static <U> void useMap(
        MapState<U, Item> map, U key, int choice, Item item, List<Object> seen) throws Exception {
      switch (choice) {
        case 0, 1 -> map.remove(key);
        case 2 -> seen.add(map.contains(key) + " " + map.isEmpty());
        case 3, 4, 5 -> change(map.get(key), seen);
        case 6 -> {
          Map<String, Integer> all = new TreeMap<>();
          for (Iterator<Map.Entry<U, Item>> entries = map.iterator(); entries.hasNext(); ) {
            Map.Entry<U, Item> entry = entries.next();
            all.put(entry.getKey().toString(), entry.getValue().version++);
            if (entry.getValue().version % 11 == 0) {
              entries.remove();
            } else if (entry.getValue().version % 7 == 0) {
              entry.setValue(Item.of(0, item.id));
            }
          }
          seen.add(all);
        }
        default -> map.put(key, item);
      }
    }

    private void useLargeMap(Random random, int choice, Item item, List<Object> seen)
        throws Exception {
      int rare = random.nextInt(300);
      if (rare == 0) {
        large.clear();
        map.clear();
      } else if (rare == 1) {
        for (int key = 0; key < CachedMap.MAX_SLOTS * 3 / 2; key++) {
          large.put(key, Item.of(key, key));
        }
      } else if (choice != 6 || rare < 30) {
        useMap(large, random.nextInt(2 * CachedMap.MAX_SLOTS), choice, item, seen);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 20_000, 100_000_000})
  void randomCallsSeeTheSameAsOnFlinksHeap(long cacheBytes) throws Exception {
    long first = Long.getLong("cairn.firstSeed", 1);
    for (long seed = first; seed < first + SEEDS; seed++) {
      try (Stores stores = new Stores(Stores.Snapshots.USUAL, cacheBytes)) {
        compare(stores, seed);
      }
    }
  }

  private static void compare(Stores stores, long seed) throws Exception {
    KeyGroupRange all = KeyGroupRange.of(0, Stores.KEY_GROUPS - 1);
    KeyedStateBackend<String> heap =
        new HashMapStateBackend()
            .createKeyedStateBackend(
                stores.parameters(
                    StringSerializer.INSTANCE, Stores.KEY_GROUPS, all, () -> 0, List.of()));
    Stores.Backend<String> tested = stores.task(0, 1);
    Random random = new Random(seed);
    for (int call = 0; call < 3_000; call++) {
      String key = "key " + random.nextInt(6);
      long choices = random.nextLong();
      heap.setCurrentKey(key);
      tested.setCurrentKey(key);
      assertEquals(
          States.of(heap).call(new Random(choices)),
          States.of(tested).call(new Random(choices)),
          "seed " + seed + ", call " + call);
      if (random.nextInt(100) == 0) {
        KeyedStateHandle snapshot = tested.snapshot();
        tested = random.nextInt(3) == 0 ? stores.task(0, 1, snapshot) : tested;
      }
    }
  }

  @Test
  void stateThatRelease040HasWrittenKeepsItsCopiesUntilTheJobAsksForObjects() throws Exception {
    try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
      Stores.Backend<String> fresh = stores.task(0, 1);
      assertTrue(holdsObjects(fresh));
      assertTrue(holdsObjects(stores.task(0, 1, fresh.snapshot())));

      assertTrue(fresh.store.rows().drop("flink/" + Stores.OPERATOR.toHexString() + ".objects"));
      Stores.Backend<String> continued = stores.task(0, 1, fresh.snapshot());
      assertFalse(holdsObjects(continued));
      assertFalse(holdsObjects(stores.task(1, 2, continued.snapshot())));

      stores.configure(new Configuration().set(KeyedBackends.OBJECTS, true), null);
      Stores.Backend<String> asking = stores.task(0, 1, continued.snapshot());
      assertTrue(holdsObjects(asking));
      stores.configure(new Configuration(), null);
      assertTrue(holdsObjects(stores.task(1, 2, asking.snapshot())));
    }
  }

  private static boolean holdsObjects(Stores.Backend<String> backend) throws Exception {
    String key = "key";
    while (!backend.select(key)) {
      key += "!";
    }
    ValueState<Item> value = States.of(backend).value();
    value.update(Item.of(1, 0));
    value.value().version++;
    return value.value().version == 1;
  }
}
