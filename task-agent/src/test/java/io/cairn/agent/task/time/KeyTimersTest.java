package io.cairn.agent.task.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.Timer;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyTimersTest {

  @TempDir Path directory;
  private StateResources resources;
  private KeyedStateStore store;
  private int snapshots;

  @BeforeEach
  void open() throws Exception {
    resources = StateResources.ofDefaultSizes();
    store = KeyedStateStore.open(directory.resolve("0"), StateSettings.of(resources, 8, 0, 1));
  }

  @AfterEach
  void close() {
    store.close();
    resources.close();
  }

  private void restore() throws Exception {
    Path next = directory.resolve(Integer.toString(++snapshots));
    var unused = store.snapshotLocal(next);
    store.close();
    store = KeyedStateStore.open(next, StateSettings.of(resources, 8, 0, 1));
  }

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }

  private static List<String> fired(KeyTimers timers, long byMillis) throws Exception {
    List<String> fired = new ArrayList<>();
    while (timers.next(byMillis, (key, name, at) -> fired.add(key[0] + name + "@" + at))) {
      // The next one.
    }
    return fired;
  }

  /** As release 0.2.0 has it. */
  private MapState<Long, Integer> older() {
    return store.map("cairn.timers", Serializers.longs(), Serializers.integers());
  }

  @Test
  void theMapOfTheFirstReleasesReplacesRowsThatAreOutOfDate() throws Exception {
    KeyTimers timers = KeyTimers.ofProcessingTime(store);
    store.setCurrentKey(key(1));
    timers.set(30);
    older().put(40L, 1);
    restore();
    timers = KeyTimers.ofProcessingTime(store);
    assertFalse(store.storedStates().contains("cairn.timers"));
    assertEquals(List.of("1@40"), fired(timers, 99));
    assertEquals(List.of(), fired(timers, Long.MAX_VALUE));
  }

  @Test
  void aTimerWithANameIsPutOffTakenBackAndSetEarlier() throws Exception {
    KeyTimers timers = KeyTimers.ofProcessingTime(store);
    Timer close = timers.named("close");
    store.setCurrentKey(key(1));
    close.set(100);
    close.set(300); // put off
    store.setCurrentKey(key(2));
    close.set(100);
    close.set(50); // earlier
    store.setCurrentKey(key(3));
    close.set(100);
    close.clear();
    assertEquals(OptionalLong.empty(), close.atMillis());
    store.setCurrentKey(key(4));
    close.set(100);
    close.clear();
    close.set(100); // and set again
    assertEquals(List.of("2close@50"), fired(timers, 60));
    assertEquals(OptionalLong.empty(), close.atMillis());
    restore();

    KeyTimers restored = KeyTimers.ofProcessingTime(store);
    assertEquals(List.of("4close@100"), fired(restored, 250));
    store.setCurrentKey(key(1));
    assertEquals(OptionalLong.of(300), restored.named("close").atMillis());
    assertEquals(List.of("1close@300"), fired(restored, 300));
    assertEquals(List.of(), fired(restored, Long.MAX_VALUE));
  }
}
