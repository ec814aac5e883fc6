package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple1;
import org.apache.flink.types.NullFieldException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what an operator may do within one call because Flink's heap backend allows it. */
final class WithinACallTest {
  private static final int LARGE = 2 * CachedMap.MAX_SLOTS;
  private static final TypeInformation<Tuple1<Integer>> TUPLES = Types.TUPLE(Types.INT);

  private final Stores stores = new Stores(Stores.Snapshots.USUAL);
  private Stores.Backend<String> task;

  @BeforeEach
  void open() throws Exception {
    task = stores.task(0, 1);
    task.setCurrentKey("key");
  }

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private void restore() throws Exception {
    task = stores.task(0, 1, task.snapshot());
    task.setCurrentKey("key");
  }

  private MapState<Integer, Integer> map() throws Exception {
    return task.state(new MapStateDescriptor<>("map", Types.INT, Types.INT));
  }

  private MapState<Integer, Integer> filledMap(int entries) throws Exception {
    for (int key = 0; key < entries; key++) {
      map().put(key, key);
    }
    return map();
  }

  private static List<Integer> sorted(Iterable<Integer> values) {
    List<Integer> all = new ArrayList<>();
    values.forEach(all::add);
    all.sort(null);
    return all;
  }

  private static List<Integer> range(int from, int until) {
    return IntStream.range(from, until).boxed().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, LARGE})
  void theValuesOfAMapOutliveItsClearing(int entries) throws Exception {
    Iterable<Integer> taken = filledMap(entries).values();
    map().clear();
    assertTrue(map().isEmpty());
    map().put(1, -1);
    map().clear();
    assertNull(map().get(1));
    map().put(2, -2);
    assertEquals(range(0, entries), sorted(taken));
    assertEquals(range(0, entries), sorted(taken));

    restore();
    assertEquals(List.of(-2), sorted(map().values()));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, LARGE})
  void aClearedMapCanBeRefilledFromItsOldEntries(int entries) throws Exception {
    Iterator<Map.Entry<Integer, Integer>> taken = filledMap(entries).iterator();
    map().clear();
    int count = 0;
    for (; taken.hasNext(); count++) {
      Map.Entry<Integer, Integer> entry = taken.next();
      map().put(entry.getKey() + 1, entry.getValue() + entries);
      taken.remove();
    }
    assertEquals(entries, count);

    restore();
    assertEquals(range(1, entries + 1), sorted(map().keys()));
    assertEquals(range(entries, 2 * entries), sorted(map().values()));
  }

  @Test
  void aLargeMapThatIsIteratedAndClearedIsNotReadIntoMemory() throws Exception {
    assertTrue(filledMap(10 * LARGE).iterator().hasNext());
    long before = ReachableHeap.bytes(task.all);
    map().clear();
    assertTrue(ReachableHeap.bytes(task.all) < before * 3 / 2);
    task.setCurrentKey("next");
    assertEquals(0, task.numKeyValueStateEntries());
  }

  @Test
  void aScanOfTheKeysDoesNotFindAClearedMap() throws Exception {
    Iterable<Integer> taken = filledMap(LARGE).values();
    map().clear();
    assertEquals(0, task.numKeyValueStateEntries());
    assertEquals(range(0, LARGE), sorted(taken));
  }

  private MapState<Integer, Integer> expiringMap() throws Exception {
    var descriptor = new MapStateDescriptor<>("expiring", Types.INT, Types.INT);
    descriptor.enableTimeToLive(StateTtlConfig.newBuilder(Duration.ofMillis(2)).build());
    return task.state(descriptor);
  }

  /** The writes during the iteration drive the sweep, which passes it at an expired entry. */
  @Test
  void theSweepMayDeleteEntriesWhileALargeMapIsIteratedAndChanged() throws Exception {
    for (; stores.nowMillis < 2; stores.nowMillis++) {
      for (int i = 0; i < LARGE; i++) {
        expiringMap().put(2 * i + (int) stores.nowMillis, i);
      }
    }
    stores.nowMillis = 1;
    restore();
    stores.nowMillis = 2;
    MapState<Integer, Integer> map = expiringMap();
    for (Map.Entry<Integer, Integer> entry : map.entries()) {
      map.put(entry.getKey(), entry.getValue() + 1);
    }
    assertEquals(range(1, LARGE + 1), sorted(map.values()));
    assertEquals(LARGE, task.numKeyValueStateEntries());
  }

  @Test
  void aStoredMapCanBeAskedForAKeyThatCannotBeSerialized() throws Exception {
    filledMap(1);
    restore();
    assertFalse(map().contains(null));
    map().remove(null);
    assertEquals(0, map().get(0));
  }

  @Test
  void objectsMayBeFinishedAfterTheyHaveBeenStored() throws Exception {
    var valueOf = new ValueStateDescriptor<>("value", TUPLES);
    var listOf = new ListStateDescriptor<>("list", TUPLES);
    var mapOf = new MapStateDescriptor<>("tuples", Types.INT, TUPLES);
    for (int key = 0; key < LARGE; key++) {
      task.state(mapOf).put(key, Tuple1.of(0));
    }
    Tuple1<Integer> unfinished = new Tuple1<>();
    task.state(valueOf).update(unfinished);
    task.state(mapOf).put(-1, unfinished);
    assertTrue(task.state(mapOf).iterator().hasNext());
    for (int i = 0; i < LARGE; i++) {
      task.state(listOf).add(unfinished);
    }
    unfinished.f0 = 7;

    restore();
    assertEquals(7, task.state(valueOf).value().f0);
    assertEquals(7, task.state(mapOf).get(-1).f0);
    int sum = 0;
    for (Tuple1<Integer> element : task.state(listOf).get()) {
      sum += element.f0;
    }
    assertEquals(7 * LARGE, sum);
  }

  @Test
  void anObjectThatStaysUnfinishedFailsOnlyTheSnapshot() throws Exception {
    task.state(new ValueStateDescriptor<>("value", TUPLES)).update(new Tuple1<>());
    task.setCurrentKey("next");
    assertThrows(NullFieldException.class, task.all::flush);
  }
}
