package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Asks the garbage collector which objects a backend holds while no snapshot is taken. */
final class RetainedObjectsTest {
  private static final int CACHE_BYTES = 400_000;
  private static final int VALUE_BYTES = 4_000;
  private static final int KEYS = 500;
  private static final BytePrimitiveArraySerializer VALUES = BytePrimitiveArraySerializer.INSTANCE;

  private final Stores stores = new Stores(Stores.Snapshots.USUAL, CACHE_BYTES);
  private final List<WeakReference<byte[]>> seen = new ArrayList<>();
  private Stores.Backend<String> task;
  private MapState<Integer, byte[]> map;

  @BeforeEach
  void open() throws Exception {
    task = stores.task(0, 1);
    map = task.state(new MapStateDescriptor<>("map", IntSerializer.INSTANCE, VALUES));
  }

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  private byte[] newValue() {
    byte[] value = new byte[VALUE_BYTES];
    seen.add(new WeakReference<>(value));
    return value;
  }

  private void assertRetainsAtMost(int values) {
    System.gc();
    long retained = seen.stream().filter(value -> !value.refersTo(null)).count();
    assertTrue(retained <= values, retained + " of " + seen.size() + " values are in the heap");
  }

  @Test
  void clearedMapsLeaveTheHeap() throws Exception {
    for (int key = 0; key < KEYS; key++) {
      task.setCurrentKey("key" + key);
      map.put(1, newValue());
      map.clear();
    }
    assertRetainsAtMost(1); // A state remembers the map that was used last.
  }

  @Test
  void removedEntriesOfAMapLeaveTheHeap() throws Exception {
    task.setCurrentKey("key");
    for (int entry = 0; entry < 100; entry++) {
      map.put(entry, newValue());
      map.remove(entry - 3);
    }
    assertRetainsAtMost(3);
    assertEquals(3, task.numKeyValueStateEntries());
  }

  @Test
  void deletedTimersLeaveTheHeap() throws Exception {
    var rows = stores.newStore(1).rows().open("timers");
    var queue =
        new KeyGroupQueue<>(new KeyGroupQueue.Shared<>(rows, LongSerializer.INSTANCE, 2), 0);
    queue.allow(100, PendingLimit.MOST_ROWS);
    for (long time = 0; time < 10_000; time++) {
      queue.add(time);
      queue.remove(time - 3);
    }
    long bytes = ReachableHeap.bytes(queue);
    assertTrue(bytes < 10_000, "three timers retain " + bytes + " bytes");
  }

  @Test
  void theLastEntryAndItsBuffersLeaveTheHeapWhenItIsEvicted() throws Exception {
    long empty = ReachableHeap.bytes(task.all, map);
    task.setCurrentKey("key");
    map.put(1, new byte[10 * CACHE_BYTES]);
    task.setCurrentKey("key");
    assertEquals(10 * CACHE_BYTES, map.get(1).length);
    task.setCurrentKey("next");
    long bytes = ReachableHeap.bytes(task.all, map) - empty;
    assertTrue(bytes < CACHE_BYTES, bytes + " bytes are retained");
  }

  @Test
  void evictedStateLeavesTheHeap() throws Exception {
    var value = task.state(new ValueStateDescriptor<>("value", VALUES));
    var list = task.state(new ListStateDescriptor<>("list", VALUES));
    for (int key = 0; key < KEYS; key++) {
      task.setCurrentKey("key" + key);
      value.update(newValue());
      list.update(List.of(newValue()));
      map.put(1, newValue());
    }
    assertRetainsAtMost(CACHE_BYTES / VALUE_BYTES);

    for (int key = 0; key < KEYS; key++) {
      task.setCurrentKey("key" + key);
      seen.add(new WeakReference<>(map.get(1)));
    }
    assertRetainsAtMost(CACHE_BYTES / VALUE_BYTES);
    assertEquals(3 * KEYS, task.numKeyValueStateEntries());
  }
}
