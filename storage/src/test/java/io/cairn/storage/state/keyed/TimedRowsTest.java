package io.cairn.storage.state.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.KeyGroups;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is in memory of the rows never shows. */
final class TimedRowsTest {
  private static final int KEY_GROUPS = 2;
  private static final int KEYS = 50;

  @TempDir Path directory;

  private record Entry(long time, int key, String tag) {
    static final Comparator<Entry> ORDER =
        Comparator.comparingLong(Entry::time)
            .thenComparingInt(Entry::key)
            .thenComparing(Entry::tag);
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static KeyedStateStore open(StateResources resources, Path place) throws Exception {
    return KeyedStateStore.open(place, StateSettings.of(resources, KEY_GROUPS, 0, 1));
  }

  @Test
  void aRandomWalkFindsWhatASortedSetHolds() throws Exception {
    int snapshots = 0;
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      for (long seed = 1; seed <= 4; seed++) {
        Path place = directory.resolve("walk-" + seed);
        Walk walk = new Walk(seed, open(resources, place.resolve("0")));
        for (int step = 1; step <= 10_000; step++) {
          walk.step();
          if (step % 3_001 == 0) {
            snapshots++;
            Path next = place.resolve(Integer.toString(step));
            var unused = walk.store.snapshotLocal(next);
            walk.store.close();
            walk.reopen(open(resources, next));
          }
        }
        walk.takeAll();
        walk.store.close();
      }
    }
    assertTrue(snapshots > 10);
  }

  /** Beside the rows a model of them. */
  private static final class Walk {
    private final long seed;
    private final Random random;
    private final TreeSet<Entry> model = new TreeSet<>(Entry.ORDER);
    private KeyedStateStore store;
    private TimedRows rows;
    private long now;

    Walk(long seed, KeyedStateStore store) {
      this.seed = seed;
      this.random = new Random(seed);
      reopen(store);
    }

    void reopen(KeyedStateStore opened) {
      store = opened;
      rows = store.timed("cairn.t");
    }

    void step() {
      Entry entry =
          new Entry(
              now + random.nextInt(3_000) - 300,
              random.nextInt(KEYS),
              random.nextBoolean() ? "" : "w");
      int kind = random.nextInt(100);
      if (kind < 70) {
        store.setCurrentKey(key(entry.key()));
        rows.add(entry.time(), entry.tag());
        model.add(entry);
      } else if (kind < 80) {
        Entry near = model.ceiling(entry);
        if (near != null) {
          store.setCurrentKey(key(near.key()));
          rows.remove(near.time(), near.tag());
          model.remove(near);
        }
      } else if (kind < 82) {
        now += random.nextInt(500);
      } else {
        take();
      }
    }

    private boolean take() {
      long first = model.isEmpty() ? Long.MAX_VALUE : model.first().time();
      assertEquals(first, rows.first(), () -> "seed " + seed);
      TimedRows.Due due = rows.takeDue(now);
      if (due == null) {
        assertTrue(model.isEmpty() || first > now, () -> "seed " + seed + ": by " + now);
        return false;
      }
      Entry entry = new Entry(due.time(), ByteBuffer.wrap(due.key()).getInt(), due.tag());
      assertTrue(model.remove(entry), () -> "seed " + seed + ": " + entry);
      int group = KeyGroups.ofKey(due.key(), KEY_GROUPS);
      for (Entry earlier : model.headSet(new Entry(due.time(), 0, ""))) {
        assertTrue(KeyGroups.ofKey(key(earlier.key()), KEY_GROUPS) != group, "out of order");
      }
      return true;
    }

    void takeAll() {
      now = Long.MAX_VALUE;
      while (take()) {
        // Each is checked.
      }
      assertTrue(model.isEmpty());
    }
  }

  @Test
  void theKeyOfWhatIsDueIsCurrent() throws Exception {
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore store = open(resources, directory.resolve("current"))) {
      var names = store.value("names", Serializers.string());
      TimedRows rows = store.timed("cairn.t");
      for (int i = 0; i < KEYS; i++) {
        store.setCurrentKey(key(i));
        names.put("name-" + i);
        rows.add(-i, "");
      }
      Map<String, Long> found = new HashMap<>();
      for (TimedRows.Due due = rows.takeDue(0); due != null; due = rows.takeDue(0)) {
        found.put(names.get(), due.time());
      }
      assertEquals(KEYS, found.size());
      found.forEach((name, time) -> assertEquals("name-" + -time, name));
    }
  }

  @Test
  void whatCameAndWentBetweenTwoSnapshotsCostsNoRoomInTheirFiles() throws Exception {
    List<Long> bytes = new ArrayList<>();
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      for (int times : new int[] {0, 10_000}) {
        Path place = directory.resolve("room-" + times);
        StateSettings settings =
            StateSettings.of(resources, KEY_GROUPS, 0, 1).withSmallStateBytes(0);
        try (KeyedStateStore store = KeyedStateStore.open(place.resolve("state"), settings)) {
          TimedRows rows = store.timed("cairn.t");
          for (int i = 0; i < times; i++) {
            store.setCurrentKey(key(i));
            rows.add(i, "");
          }
          while (rows.takeDue(times) != null) {
            // It goes.
          }
          bytes.add(
              store.snapshotLocal(place.resolve("snapshot")).files().stream()
                  .mapToLong(SnapshotFile::length)
                  .sum());
        }
      }
    }
    assertTrue(bytes.get(1) - bytes.get(0) < 4_000, bytes + " bytes with 0 and 10,000 times");
  }

  @Test
  void theTimesThatAMapStateHasAreTakenOver() throws Exception {
    Path place = directory.resolve("older");
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      try (KeyedStateStore store = open(resources, place.resolve("state"))) {
        MapState<Long, Integer> older =
            store.map("cairn.old", Serializers.longs(), Serializers.integers());
        for (int i = 0; i < KEYS; i++) {
          store.setCurrentKey(key(i));
          older.put(100L + i, 1);
          older.put(200L + i, 1);
        }
        var unused = store.snapshotLocal(place.resolve("snapshot"));
      }
      try (KeyedStateStore store = open(resources, place.resolve("snapshot"))) {
        TimedRows rows = store.timedFrom("cairn.old", "cairn.t");
        assertTrue(store.drop("cairn.old"));
        int found = 0;
        for (TimedRows.Due due = rows.takeDue(999); due != null; due = rows.takeDue(999)) {
          assertEquals(due.time() % 100, ByteBuffer.wrap(due.key()).getInt());
          found++;
        }
        assertEquals(2 * KEYS, found);
        assertNull(rows.takeDue(Long.MAX_VALUE));
      }
    }
  }
}
