package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.graph.JobGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TaskRowsTest {
  private static final int TASKS = 300;
  private static final int VERSIONS = 400;

  private static TaskProgress row(Random random, int task) {
    SnapshotPhase phase = Coded.of(SnapshotPhase.class, 1 + random.nextInt(3));
    boolean logged = random.nextBoolean();
    if (phase != SnapshotPhase.ACKED) {
      return new TaskProgress(task, phase, logged, null, SnapshotStats.NONE, number(random));
    }
    SnapshotStats stats =
        SnapshotStats.of(
            number(random),
            number(random),
            number(random),
            number(random),
            number(random),
            number(random));
    return new TaskProgress(task, phase, logged, handle(random), stats);
  }

  private static SnapshotHandle handle(Random random) {
    if (random.nextBoolean()) {
      byte[] state = new byte[random.nextInt(9)];
      random.nextBytes(state);
      return SnapshotHandle.inline(state, number(random));
    }
    SegmentPath own = new SegmentPath("segments/7-1-a" + random.nextInt(3));
    List<SegmentPath> all = List.of(new SegmentPath("segments/6-1-a1"), own);
    return new SnapshotHandle(
        Optional.of(own),
        number(random),
        random.nextInt(Integer.MAX_VALUE),
        random.nextInt(),
        all,
        number(random),
        InlineBytes.EMPTY);
  }

  /** Small ones and the largest. */
  private static long number(Random random) {
    return random.nextLong() >>> (1 + random.nextInt(63));
  }

  /** Each version keeps what it had, whatever later ones change, and in whatever order. */
  @Test
  void everyVersionIsTheMapThatItWas() {
    Random random = new Random(7);
    List<TaskRows> versions = new ArrayList<>(List.of(TaskRows.empty()));
    List<TreeMap<Integer, TaskProgress>> maps = new ArrayList<>(List.of(new TreeMap<>()));
    for (int i = 0; i < VERSIONS; i++) {
      int from = random.nextInt(versions.size());
      TreeMap<Integer, TaskProgress> map = new TreeMap<>(maps.get(from));
      TaskRows.Edit edit = versions.get(from).edit(random.nextInt(4));
      for (int n = random.nextInt(20); n >= 0; n--) {
        TaskProgress row = row(random, random.nextInt(TASKS));
        edit.put(row);
        map.put(row.task(), row);
        assertEquals(row, edit.get(row.task()));
      }
      versions.add(edit.done());
      maps.add(map);
    }
    for (int i = 0; i < versions.size(); i++) {
      TaskRows rows = versions.get(i);
      assertEquals(List.copyOf(maps.get(i).values()), rows.values());
      assertEquals(maps.get(i).size(), rows.size());
      assertEquals(
          maps.get(i).values().stream().mapToLong(TaskProgress::stateHash).sum(), rows.sum());
      for (int task = -1; task <= TASKS; task++) {
        TaskProgress expected = maps.get(i).get(task);
        assertEquals(expected, rows.get(task));
        assertEquals(expected != null && expected.isAcked(), rows.isAcked(task));
      }
    }
    assertNull(versions.get(VERSIONS).get(JobGraph.MAX_TASKS));
  }
}
