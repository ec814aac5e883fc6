package io.cairn.cli.offline;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.ListState;
import io.cairn.api.MapState;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.cli.CairnMain;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A savepoint that commit 80786f0 has written, with its segments. It is read for ever, and never
 * made again. Of the two tasks that count, one has RocksDB's files and one its rows alone.
 */
final class GoldenSavepointTest {
  private static final String SAVEPOINT = "jobs/1/savepoints/nightly-5";
  private static final int KEYS = 40;

  @TempDir private Path dir;

  private static Path root() throws URISyntaxException {
    var url = GoldenSavepointTest.class.getResource("/golden/savepoint-v1");
    return Path.of(Objects.requireNonNull(url).toURI());
  }

  @Test
  void itIsWhole() throws Exception {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    var line = CairnMain.commandLine().setOut(out).setErr(out);
    int code = line.execute("checkpoint", "verify", root().resolve(SAVEPOINT).toString());
    assertEquals(ExitCode.OK, code, output::toString);
    assertTrue(output.toString().contains("is whole: 4 tasks"), output::toString);
  }

  @Test
  void everyTaskGetsItsStateBack() throws Exception {
    Map<String, Long> totals = new TreeMap<>();
    try (BlobStore store = BlobStores.open(root().toUri(), Map.of());
        StateResources resources = new StateResources(8 << 20, 8 << 20)) {
      List<StoredCheckpoint.Task> tasks =
          StoredCheckpoint.read(store, SAVEPOINT, SAVEPOINT).tasks();
      for (int task = 0; task < tasks.size(); task++) {
        Path target = restore(store, tasks.get(task), dir.resolve("task-" + task));
        boolean counts = tasks.get(task).name().startsWith("count/");
        StateSettings settings =
            counts
                ? StateSettings.of(resources, 128, task - 1, 2)
                : StateSettings.of(resources, 128, 0, 1);
        try (KeyedStateStore state = KeyedStateStore.open(target, settings)) {
          if (counts) {
            readCounts(state, totals);
          } else {
            String list = task == 0 ? "splits" : "prepared";
            assertEquals(task == 0 ? 2 : 1, state.operatorState().getList(list).size());
          }
        }
      }
    }
    assertEquals(KEYS, totals.size());
    totals.forEach((key, total) -> assertEquals("key-" + total / 100, key));
  }

  private static Path restore(BlobStore store, StoredCheckpoint.Task task, Path target)
      throws IOException {
    var request = new RestoreRequest(SAVEPOINT, task.name(), task.snapshot(), target, null);
    var unused = new SnapshotRestore(store).restore(request);
    return target;
  }

  private static void readCounts(KeyedStateStore state, Map<String, Long> totals) {
    assertArrayEquals(
        "what snapshot() gave".getBytes(StandardCharsets.US_ASCII),
        state.operatorState().get("user"));
    assertEquals(2, state.operatorState().getList("list/seen").size());
    ValueState<Long> total = state.value("totals", Serializers.longs());
    ListState<String> last = state.list("last", Serializers.string());
    MapState<String, Long> byDay = state.map("by-day", Serializers.string(), Serializers.longs());
    state.forEachKey(
        "totals",
        (key, group) -> {
          long number = total.get() / 100;
          totals.put(new String(key, StandardCharsets.US_ASCII), total.get());
          assertEquals(List.of("one-" + number, "two-" + number), last.get());
          assertEquals(number, byDay.get("monday"));
        });
  }
}
