package io.cairn.flink.adapter.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.state.ReducingState;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyGroupedInternalPriorityQueue;
import org.apache.flink.runtime.state.KeyValueStateIterator;
import org.apache.flink.runtime.state.KeyedStateBackendParametersImpl;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.streaming.api.operators.TimerHeapInternalTimer;
import org.apache.flink.streaming.api.operators.TimerSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the stored rows with Flink's canonical format, and with those of earlier releases. */
final class StoredFormatTest {
  /** More than 128 key groups take two bytes in a canonical savepoint. */
  private static final int KEY_GROUPS = 300;

  private static final KeyGroupRange ALL = KeyGroupRange.of(0, KEY_GROUPS - 1);
  private static final List<String> KEYS = List.of("", "a", "ab", "Köln", "x".repeat(300));
  private static final List<String> WINDOWS = List.of("", "b");

  private final Stores stores = new Stores(Stores.Snapshots.USUAL);
  private final KeyedStateBackendParametersImpl<String> parameters =
      stores.parameters(StringSerializer.INSTANCE, KEY_GROUPS, ALL, () -> 0, List.of());

  @TempDir Path directory;

  @AfterEach
  void closeStores() throws IOException {
    stores.close();
  }

  /** One state of each layout in a namespace. */
  private record States(
      ValueState<Long> value,
      ReducingState<Long> sum,
      ListState<String> list,
      MapState<String, Long> map) {

    static States of(AbstractKeyedStateBackend<String> backend, String window) throws Exception {
      TypeSerializer<String> texts = StringSerializer.INSTANCE;
      TypeSerializer<Long> longs = LongSerializer.INSTANCE;
      return new States(
          backend.getPartitionedState(window, texts, new ValueStateDescriptor<>("value", longs)),
          backend.getPartitionedState(
              window, texts, new ReducingStateDescriptor<>("sum", Long::sum, longs)),
          backend.getPartitionedState(window, texts, new ListStateDescriptor<>("list", texts)),
          backend.getPartitionedState(
              window, texts, new MapStateDescriptor<>("map", texts, longs)));
    }
  }

  private static KeyGroupedInternalPriorityQueue<TimerHeapInternalTimer<String, String>> timers(
      AbstractKeyedStateBackend<String> backend) {
    return backend.create(
        "_timer_state/event_user-timers",
        new TimerSerializer<>(StringSerializer.INSTANCE, StringSerializer.INSTANCE));
  }

  private static void fill(AbstractKeyedStateBackend<String> backend) throws Exception {
    var timers = timers(backend);
    for (String key : KEYS) {
      backend.setCurrentKey(key);
      for (String window : WINDOWS) {
        States states = States.of(backend, window);
        states.value().update((long) key.length());
        states.sum().add(2L);
        states.sum().add(3L);
        states.list().add(",");
        states.list().addAll(List.of("", window));
        states.map().put("z", 2L);
        states.map().put("y", 1L);
      }
      timers.add(new TimerHeapInternalTimer<>(key.length() - 2L, key, "b"));
    }
  }

  private static void assertFilled(AbstractKeyedStateBackend<String> backend) throws Exception {
    var timers = timers(backend);
    for (String key : KEYS) {
      backend.setCurrentKey(key);
      for (String window : WINDOWS) {
        States states = States.of(backend, window);
        assertEquals(key.length(), states.value().value());
        assertEquals(5, states.sum().get());
        assertEquals(List.of(",", "", window), states.list().get());
        List<String> entries = new ArrayList<>();
        states.map().entries().forEach(each -> entries.add(each.getKey() + each.getValue()));
        assertEquals(List.of("y1", "z2"), entries);
      }
      assertEquals(new TimerHeapInternalTimer<>(key.length() - 2L, key, "b"), timers.poll());
    }
    assertNull(timers.poll());
  }

  private static Set<String> entriesOf(
      KeyValueStateIterator entries, List<StateMetaInfoSnapshot> states) throws IOException {
    Set<String> all = new TreeSet<>();
    for (HexFormat hex = HexFormat.of(); entries.isValid(); entries.next()) {
      String name = states.get(entries.kvStateId()).getName();
      all.add(name + " " + hex.formatHex(entries.key()) + " " + hex.formatHex(entries.value()));
    }
    return all;
  }

  @Test
  void theEntriesAreThoseOfFlinksOwnSavepoint() throws Exception {
    AbstractKeyedStateBackend<String> heap =
        new HashMapStateBackend().createKeyedStateBackend(parameters);
    fill(heap);
    var flinks = heap.savepoint().getSnapshotResources();
    Stores.Backend<String> task = stores.createKeyedStateBackend(parameters);
    fill(task);
    task.all.flush();
    KeyedStateReader reader =
        new StoredKeyedState(task.store.rows(), getClass().getClassLoader())
            .reader(Stores.OPERATOR);

    assertEquals(
        entriesOf(flinks.createKVStateIterator(), flinks.getMetaInfoSnapshots()),
        entriesOf(reader.entries(), reader.states()));
    List<KeyedStateHandle> savepoint = List.of(Canonical.write(flinks));
    assertFilled(
        stores.createKeyedStateBackend(
            stores.parameters(StringSerializer.INSTANCE, KEY_GROUPS, ALL, () -> 0, savepoint)));
  }

  @Test
  void keysAreFoundInSeveralStatesAtOnce() throws Exception {
    Stores.Backend<String> task = stores.createKeyedStateBackend(parameters);
    fill(task);
    task.setCurrentKey("only a list");
    States.of(task, "b").list().add("");
    List<String> states = List.of("map", "missing", "list");
    assertEquals(KEYS.stream().sorted().toList(), task.getKeys(states, "").sorted().toList());
    assertEquals(KEYS.size() + 1, task.getKeys(states, "b").count());
  }

  /** The golden file is the snapshot of a store after {@link #fill}. */
  @Test
  void theFirstFormatStaysReadable() throws Exception {
    try (InputStream golden = getClass().getResourceAsStream("/golden/keyed-state-1.bin")) {
      Files.copy(golden, directory.resolve(LocalSnapshot.TASK_STATE_FILE));
    }
    try (StateResources resources = new StateResources(8 << 20, 8 << 20);
        KeyedStateStore store =
            KeyedStateStore.open(directory, StateSettings.of(resources, 3 * KEY_GROUPS, 0, 1))) {
      assertFilled(
          new KeyedBackends(store.rows(), new Configuration(), Stores::scratch)
              .create(Stores.asInTask(parameters)));
    }
  }
}
