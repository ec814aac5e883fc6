package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.apache.flink.runtime.testutils.statemigration.TestType;
import org.apache.flink.util.StateMigrationException;
import org.junit.jupiter.api.Test;

/** The serializer of a map's keys changes, so that each stored key needs a migration. */
final class MapKeysTest {
  private static final KeyGroupRange ALL = KeyGroupRange.of(0, Stores.KEY_GROUPS - 1);

  /** More than one batch of the migration's cursor. */
  private static final int ENTRIES = 3_000;

  private static MapState<TestType, Integer> map(
      AbstractKeyedStateBackend<String> backend, TypeSerializer<TestType> keys) throws Exception {
    backend.setCurrentKey("shop");
    return backend.getPartitionedState(
        "window",
        StringSerializer.INSTANCE,
        new MapStateDescriptor<>("map", keys, IntSerializer.INSTANCE));
  }

  private static AbstractKeyedStateBackend<String> restored(Stores stores) throws Exception {
    AbstractKeyedStateBackend<String> heap =
        new HashMapStateBackend()
            .createKeyedStateBackend(
                stores.parameters(
                    StringSerializer.INSTANCE, Stores.KEY_GROUPS, ALL, () -> 0, List.of()));
    MapState<TestType, Integer> old = map(heap, new TestType.V1TestTypeSerializer());
    for (int i = 0; i < ENTRIES; i++) {
      old.put(new TestType("item", i), i);
    }
    List<KeyedStateHandle> savepoint =
        List.of(Canonical.write(heap.savepoint().getSnapshotResources()));
    return stores.createKeyedStateBackend(
        stores.parameters(StringSerializer.INSTANCE, Stores.KEY_GROUPS, ALL, () -> 0, savepoint));
  }

  @Test
  void everyEntryIsFoundUnderItsNewKeyAsOnTheHeapBackend() throws Exception {
    try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
      MapState<TestType, Integer> map = map(restored(stores), new TestType.V2TestTypeSerializer());

      for (int i = 0; i < ENTRIES; i++) {
        assertEquals(i, map.get(new TestType("item", i)));
      }
      assertEquals(ENTRIES, StreamSupport.stream(map.keys().spliterator(), false).count());
    }
  }

  @Test
  void aJobThatGetsCopiesIsRefusedAsOnRocksDb() throws Exception {
    try (Stores stores = new Stores(Stores.Snapshots.USUAL)) {
      stores.configure(
          Configuration.fromMap(Map.of("cairn.state.objects", "false")),
          getClass().getClassLoader());
      AbstractKeyedStateBackend<String> backend = restored(stores);

      assertThrows(
          StateMigrationException.class, () -> map(backend, new TestType.V2TestTypeSerializer()));
    }
  }
}
