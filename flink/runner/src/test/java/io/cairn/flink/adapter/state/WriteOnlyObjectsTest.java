package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.util.FlinkRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** State whose serializer writes objects that it cannot read, in a cache that has no room. */
final class WriteOnlyObjectsTest {
  private static final int KEYS = 50;

  /** More than a list or a map keeps in memory otherwise. */
  private static final int MANY = 2 * CachedMap.MAX_SLOTS;

  private final Stores stores = new Stores(Stores.Snapshots.EVICTING);

  /** Kryo reads a collection by adding to it, which this list refuses. */
  static final class Basket {
    final List<String> items;

    Basket(String item) {
      items = Collections.unmodifiableList(new ArrayList<>(List.of(item)));
    }
  }

  @AfterEach
  void close() throws IOException {
    stores.close();
  }

  @Test
  void withoutCheckpointsAllKindsOfStateKeepTheirObjects() throws Exception {
    var backend = stores.task(0, 1);
    var value = backend.state(new ValueStateDescriptor<>("value", Basket.class));
    var list = backend.state(new ListStateDescriptor<>("list", Basket.class));
    var map = backend.state(new MapStateDescriptor<>("map", Integer.class, Basket.class));
    for (int key = 0; key < KEYS; key++) {
      for (int i = 0; i < size(key); i++) {
        backend.setCurrentKey("key " + key);
        value.update(new Basket(key + "." + i));
        list.add(new Basket(key + "." + i));
        map.put(i, new Basket(key + "." + i));
        backend.setCurrentKey("another key");
      }
      backend.all.flush();
    }
    for (int key = 0; key < KEYS; key++) {
      backend.setCurrentKey("key " + key);
      int i = 0;
      for (Basket basket : list.get()) {
        assertEquals(List.of(key + "." + i), basket.items);
        assertEquals(List.of(key + "." + i), map.get(i++).items);
      }
      assertEquals(size(key), i);
      assertEquals(List.of(key + "." + (i - 1)), value.value().items);
    }
  }

  private static int size(int key) {
    return key == 0 ? MANY : 3;
  }

  @Test
  void withCheckpointsTheFirstObjectFailsTheTaskAndNamesItsState() throws Exception {
    Configuration settings = new Configuration();
    settings.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, Duration.ofSeconds(1));
    stores.configure(settings, getClass().getClassLoader());
    var backend = stores.task(0, 1);
    var value = backend.state(new ValueStateDescriptor<>("baskets", Basket.class));
    backend.setCurrentKey("key");
    value.update(new Basket("tea"));

    Exception failure = assertThrows(FlinkRuntimeException.class, backend.all::flush);
    assertTrue(failure.getMessage().contains("state 'baskets' cannot read"), failure.getMessage());
  }
}
