package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.Rows;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.api.java.typeutils.runtime.ValueSerializer;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataOutputView;
import org.apache.flink.types.Value;
import org.apache.flink.util.function.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the rows that accesses to objects read, and the values that they serialize. */
final class AccessCostTest {
  private static final int ENTRIES = 1_000;
  private static final int RECORDS = 10_000;
  private static final int LARGE_KEYS = 50;
  private static final int LARGE_BYTES = 128 << 10;
  private static final AtomicInteger SERIALIZED = new AtomicInteger();
  private static final AtomicInteger DESERIALIZED = new AtomicInteger();
  private static final TypeSerializer<Counted> VALUES = new ValueSerializer<>(Counted.class);

  private final Stores stores = new Stores(Stores.Snapshots.USUAL);
  private final StateCatalog catalog =
      new StateCatalog(stores.newStore(1).rows(), Stores.OPERATOR, 1, getClass().getClassLoader());
  private final KeyBuilder<Integer> keys = new KeyBuilder<>(IntSerializer.INSTANCE, catalog);
  private ObjectCache cache;
  private int rowsRead;

  /** Bytes that count how often they are written and read. */
  public static final class Counted implements Value {
    private static final long serialVersionUID = 1;
    private byte[] bytes;

    static Counted of(int length) {
      Counted value = new Counted();
      value.bytes = new byte[length];
      return value;
    }

    @Override
    public void write(DataOutputView out) throws IOException {
      SERIALIZED.incrementAndGet();
      out.writeInt(bytes.length);
      out.write(bytes);
    }

    @Override
    public void read(DataInputView in) throws IOException {
      DESERIALIZED.incrementAndGet();
      bytes = new byte[in.readInt()];
      in.readFully(bytes);
    }
  }

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private <T> T counting(Class<T> type, Object counted) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              rowsRead += List.of("get", "next").contains(method.getName()) ? 1 : 0;
              Object result = method.invoke(counted, arguments);
              return result instanceof RowCursor ? counting(RowCursor.class, result) : result;
            }));
  }

  private <V> RowState.Parts<Integer, Integer, V> parts(TypeSerializer<V> values) {
    Rows rows = counting(Rows.class, catalog.rows("state"));
    return new RowState.Parts<>("state", rows, keys, IntSerializer.INSTANCE, values, null);
  }

  /** Begins with an empty cache that has room for everything, and counts from 0. */
  private ObjectCache newCache() {
    cache = new ObjectCache(bytes -> 1 << 30, true, Stores::scratch);
    keys.setKey(0, 0);
    rowsRead = 0;
    SERIALIZED.set(0);
    DESERIALIZED.set(0);
    return cache;
  }

  private <U> CachedMapState<Integer, Integer, U, Counted> newMap(TypeSerializer<U> mapKeys) {
    var map = new CachedMapState<>(parts(new MapSerializer<>(mapKeys, VALUES)), newCache());
    map.setCurrentNamespace(0);
    return map;
  }

  private <U> CachedMapState<Integer, Integer, U, Counted> storedMap(
      TypeSerializer<U> mapKeys, IntFunction<U> key) throws IOException {
    var map = newMap(mapKeys);
    for (int i = 0; i < ENTRIES; i++) {
      map.put(key.apply(i), Counted.of(8));
    }
    cache.flush();
    return newMap(mapKeys);
  }

  @Test
  void aLookupReadsOneRowAndAChangeReadsNone() throws Exception {
    var map = storedMap(IntSerializer.INSTANCE, i -> i);
    assertTrue(map.contains(7));
    assertFalse(map.contains(-7));
    assertEquals(0, DESERIALIZED.get());
    assertNotNull(map.get(8));
    assertNotNull(map.get(8));
    map.put(9, Counted.of(1));
    map.remove(10);
    assertFalse(map.isEmpty());
    assertEquals(3, rowsRead);
    assertEquals(1, DESERIALIZED.get());
    assertFalse(map.contains(10));
  }

  @Test
  void keysThatOnlyEqualsCanCompareAreReadOnceAndWithoutTheirValues() throws Exception {
    var items =
        TypeInformation.of(HeapBehaviourTest.Item.class)
            .createSerializer(new SerializerConfigImpl());
    var map = storedMap(items, i -> HeapBehaviourTest.Item.of(i, 0));
    assertTrue(map.contains(HeapBehaviourTest.Item.of(7, 0)));
    assertEquals(1, rowsRead);

    assertTrue(map.contains(HeapBehaviourTest.Item.of(8, 1)));
    int afterFirstMiss = rowsRead;
    assertFalse(map.contains(HeapBehaviourTest.Item.of(-1, 0)));
    assertEquals(afterFirstMiss, rowsRead);
    assertEquals(0, DESERIALIZED.get());
  }

  @Test
  void iteratingTheKeysDeserializesNoValue() throws Exception {
    int sum = 0;
    for (int key : storedMap(IntSerializer.INSTANCE, i -> i).keys()) {
      sum += key;
    }
    assertEquals(ENTRIES * (ENTRIES - 1) / 2, sum);
    assertEquals(0, DESERIALIZED.get());
  }

  /** Runs records for random keys, and checks that fewer than one in twenty serializes a value. */
  private void assertRarelySerializes(
      int keyCount, int records, int pendingRows, ThrowingRunnable<Exception> record)
      throws Exception {
    cache.adapt(pendingRows);
    Random random = new Random(1);
    for (int i = 0; i < records; i++) {
      cache.trim();
      keys.setKey(random.nextInt(keyCount), 0);
      record.run();
    }
    assertTrue(SERIALIZED.get() < records / 20, SERIALIZED + " of " + records + " records");
  }

  private ThrowingRunnable<Exception> changingValues(int bytes) {
    var state = new CachedValueState<>(parts(VALUES), newCache(), null);
    state.setCurrentNamespace(0);
    return () -> {
      Counted value = state.value();
      value = value == null ? Counted.of(bytes) : value;
      value.bytes[0]++;
      state.update(value);
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {PendingLimit.LEAST_ROWS, PendingLimit.MOST_ROWS})
  void largeValuesAreRarelySerialized(int pendingRows) throws Exception {
    assertRarelySerializes(LARGE_KEYS, RECORDS, pendingRows, changingValues(LARGE_BYTES));
  }

  @Test
  void largeValuesOfMapsAreRarelySerializedWhileASnapshotIsDue() throws Exception {
    var map = newMap(IntSerializer.INSTANCE);
    assertRarelySerializes(
        LARGE_KEYS,
        RECORDS,
        PendingLimit.LEAST_ROWS,
        () -> {
          if (map.isEmpty()) {
            map.putAll(Map.of(1, Counted.of(LARGE_BYTES)));
          }
          map.get(1).bytes[0]++;
        });
  }

  @Test
  void largeListsAreRarelySerializedWhileASnapshotIsDue() throws Exception {
    var list = new CachedListState<>(parts(new ListSerializer<>(VALUES)), newCache());
    list.setCurrentNamespace(0);
    assertRarelySerializes(
        LARGE_KEYS,
        RECORDS,
        PendingLimit.LEAST_ROWS,
        () -> {
          if (list.get() == null) {
            list.add(Counted.of(LARGE_BYTES));
          }
          list.get().iterator().next().bytes[0]++;
        });
  }

  @Test
  void manySmallValuesAreRarelySerializedInAJobWithoutCheckpoints() throws Exception {
    int limit = new PendingLimit(Duration.ZERO, () -> 0).rows();
    assertRarelySerializes(40_000, 10 * RECORDS, limit, changingValues(8));
  }

  @Test
  void valuesThatAreStoredOnceAreWrittenBeforeTheSnapshotIsDue() throws Exception {
    ThrowingRunnable<Exception> record = changingValues(LARGE_BYTES);
    cache.adapt(PendingLimit.LEAST_ROWS);
    for (int key = 0; key < LARGE_KEYS; key++) {
      keys.setKey(key, 0);
      record.run();
      cache.trim();
    }
    SERIALIZED.set(0);
    cache.flush();
    assertTrue(SERIALIZED.get() <= 8, SERIALIZED + " values were left for the snapshot");
  }
}
