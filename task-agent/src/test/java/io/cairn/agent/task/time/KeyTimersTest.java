package io.cairn.agent.task.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.api.Timer;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.StateResources;
import io.cairn.storage.state.StateSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyTimersTest {
  private static final int OLDER_LEVEL = SinceLevel.TIMED_ROWS - 1;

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
  void whileOlderAgentsMayTakeOverTheyFindAllThatTheyKnow() throws Exception {
    KeyTimers timers = new KeyTimers(store, OLDER_LEVEL);
    store.setCurrentKey(key(1));
    timers.set(10);
    timers.set(20);
    timers.set(30);
    timers.cancel(20);
    assertEquals(List.of("1@10"), fired(timers, 10));
    restore();

    MapState<Long, Integer> older = older();
    store.setCurrentKey(key(1));
    TreeSet<Long> found = new TreeSet<>();
    older.forEach((at, one) -> found.add(at));
    assertEquals(new TreeSet<>(List.of(30L)), found);
    older.remove(30L);
    older.put(40L, 1);
    restore();

    timers = new KeyTimers(store, OLDER_LEVEL);
    assertEquals(40, timers.nextAtMillis());
    restore();
    timers = new KeyTimers(store, SinceLevel.TIMED_ROWS);
    assertFalse(store.storedStates().contains("cairn.timers"));
    assertEquals(List.of("1@40"), fired(timers, 99));
    assertEquals(List.of(), fired(timers, Long.MAX_VALUE));
  }

  @Test
  void namesWaitUntilEveryAgentKnowsThem() {
    KeyTimers timers = new KeyTimers(store, OLDER_LEVEL);
    assertThrows(IllegalStateException.class, () -> timers.named("close"));
  }

  @Test
  void aTimerWithANameIsPutOffTakenBackAndSetEarlier() throws Exception {
    KeyTimers timers = new KeyTimers(store, SinceLevel.TIMED_ROWS);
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

    KeyTimers restored = new KeyTimers(store, SinceLevel.TIMED_ROWS);
    assertEquals(List.of("4close@100"), fired(restored, 250));
    store.setCurrentKey(key(1));
    assertEquals(OptionalLong.of(300), restored.named("close").atMillis());
    assertEquals(List.of("1close@300"), fired(restored, 300));
    assertEquals(List.of(), fired(restored, Long.MAX_VALUE));
  }
}
