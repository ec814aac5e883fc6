package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.state.StateTtlConfig;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.runtime.state.VoidNamespace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TtlSweepTest {
  private static final int TTL_MILLIS = 100;

  private final Stores stores = new Stores(Stores.Snapshots.COPIES);

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  /** Returns a TTL under which a read shows whether the sweep has deleted a value. */
  private static StateTtlConfig.Builder ttl() {
    return StateTtlConfig.newBuilder(Duration.ofMillis(TTL_MILLIS)).returnExpiredIfNotCleanedUp();
  }

  private static <S extends State> S declare(
      Stores.Backend<String> task, StateDescriptor<S, ?> descriptor, StateTtlConfig.Builder ttl)
      throws Exception {
    descriptor.enableTimeToLive(ttl.build());
    return task.state(descriptor);
  }

  private static ValueState<Long> value(Stores.Backend<String> task, StateTtlConfig.Builder ttl)
      throws Exception {
    return declare(task, new ValueStateDescriptor<>("value", LongSerializer.INSTANCE), ttl);
  }

  private static void fill(Stores.Backend<String> task, ValueState<Long> value, int from, int until)
      throws IOException {
    for (int key = from; key < until; key++) {
      task.setCurrentKey("key" + key);
      value.update(1L);
    }
  }

  @Test
  void theSweepDeletesExpiredValuesEntriesAndElementsAndKeepsTheOthers() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1);
    ValueState<Long> value = value(task, ttl());
    ListState<String> list =
        declare(task, new ListStateDescriptor<>("list", StringSerializer.INSTANCE), ttl());
    MapState<Long, String> map =
        declare(
            task,
            new MapStateDescriptor<>("map", LongSerializer.INSTANCE, StringSerializer.INSTANCE),
            ttl());
    for (String key : List.of("old", "renewed")) {
      task.setCurrentKey(key);
      value.update(1L);
      list.addAll(List.of("a", "bb,"));
      map.put(1L, "old");
    }
    stores.nowMillis = 1;
    value.update(2L);
    list.addAll(List.of("ccc", "d"));
    map.put(2L, null);

    stores.nowMillis = TTL_MILLIS;
    task.all.sweep();

    assertEquals(3, task.numKeyValueStateEntries());
    assertEquals(2, value.value());
    List<String> elements = new ArrayList<>();
    list.get().forEach(elements::add);
    assertEquals(List.of("ccc", "d"), elements);
    assertFalse(map.contains(1L));
    assertTrue(map.contains(2L));
  }

  @Test
  void aSweepOfRestoredStateTakesBoundedStepsAndSparesWhatIsWrittenBetweenThem() throws Exception {
    Stores.Backend<String> first = stores.task(0, 1);
    fill(first, value(first, ttl()), 0, 2_000);
    stores.nowMillis = TTL_MILLIS;
    Stores.Backend<String> task = stores.task(0, 1, first.snapshot());
    ValueState<Long> value = value(task, ttl());

    task.all.sweep();
    List<String> left = task.getKeys("value", VoidNamespace.INSTANCE).toList();
    assertTrue(left.size() > 100 && left.size() < 1_000, left.size() + " rows are left");
    task.setCurrentKey(left.get(0));
    value.update(2L);
    task.all.sweep();

    assertEquals(1, task.numKeyValueStateEntries());
    assertEquals(2, value.value());
  }

  @Test
  void writesAloneKeepAStateFromGrowing() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1);
    ValueState<Long> value = value(task, ttl());
    int keysPerMilli = 20;
    for (int time = 0; time < 10 * TTL_MILLIS; time++) {
      stores.nowMillis = time;
      fill(task, value, time * keysPerMilli, (time + 1) * keysPerMilli);
    }
    int live = TTL_MILLIS * keysPerMilli;
    int rows = task.numKeyValueStateEntries();
    assertTrue(rows >= live && rows <= 2 * live, rows + " rows for " + live + " live values");
  }

  @Test
  void aStateWithoutCleanupInTheBackgroundIsNotSwept() throws Exception {
    Stores.Backend<String> task = stores.task(0, 1);
    ValueState<Long> value = value(task, ttl().disableCleanupInBackground());
    fill(task, value, 0, 1);
    stores.nowMillis = 10 * TTL_MILLIS;
    task.all.sweep();
    assertEquals(1, value.value());
  }

  @Test
  void objectsThatHaveBeenWrittenBackAreSweptToo() throws Exception {
    try (Stores objects = new Stores(Stores.Snapshots.USUAL)) {
      Stores.Backend<String> task = objects.task(0, 1);
      ValueState<Long> value = value(task, ttl());
      fill(task, value, 0, 100);
      task.all.flush();
      objects.nowMillis = 2 * TTL_MILLIS;
      fill(task, value, 0, 10); // Their rows are expired, but their objects are not.
      task.all.sweep();
      assertEquals(10, task.numKeyValueStateEntries());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cachedObjectsExpireWhetherOrNotASnapshotHasWrittenThem(boolean snapshot) throws Exception {
    try (Stores objects = new Stores(Stores.Snapshots.USUAL)) {
      Stores.Backend<String> task = objects.task(0, 1);
      var incremental = ttl().disableCleanupInBackground().cleanupIncrementally(100, true);
      ValueState<Long> value = value(task, incremental);
      var longs = LongSerializer.INSTANCE;
      ListState<Long> list = declare(task, new ListStateDescriptor<>("list", longs), ttl());
      MapState<Long, Long> map =
          declare(task, new MapStateDescriptor<>("map", longs, longs), ttl());
      fill(task, value, 0, 5_000);
      list.add(1L);
      map.put(1L, 1L);
      if (snapshot) {
        task.all.flush();
      }

      for (; objects.nowMillis < 4 * TTL_MILLIS; objects.nowMillis += 10) {
        map.put(2L, 2L); // The map stays in use, but its first entry does not.
        task.all.sweep();
      }

      assertEquals(1, task.numKeyValueStateEntries());
      assertNull(value.value());
      assertFalse(list.get().iterator().hasNext());
      assertFalse(map.contains(1L));
      assertEquals(2, map.get(2L));
    }
  }
}
