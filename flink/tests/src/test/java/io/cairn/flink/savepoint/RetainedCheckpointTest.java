package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RoundTripTest.END;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.filemerging.SegmentFileStateHandle;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills Flink's process, and continues its job on Cairn from what it has left. The whole output
 * must be that of an uninterrupted run on Flink.
 */
@Tag("slow")
final class RetainedCheckpointTest {
  static final int HEAP_MEBIBYTES = 1_024;

  private static final String UNINTERRUPTED = "uninterrupted";

  @TempDir Path directory;

  @Test
  void aJobContinuesFromAnIncrementalCheckpointOfRocksDb() throws Exception {
    Leftover kind = Leftover.ROCKSDB_INCREMENTAL;
    assertContinues(directory, kind, killFlink(directory, EnumSet.of(kind)).get(kind), 3);
  }

  /** Flink 1.20, with which this class runs too, has no ForSt. */
  @Tag("full")
  @TestFactory
  Stream<DynamicTest> aJobContinuesFromEachKind() throws Exception {
    Set<Leftover> merged = Set.of(Leftover.ROCKSDB_INCREMENTAL, Leftover.HEAP_COMPRESSED);
    Map<Leftover, String> left =
        killFlink(directory, EnumSet.complementOf(EnumSet.of(Leftover.FORST_SYNCHRONOUS)));
    return DynamicTest.stream(
        left.keySet().stream(),
        Leftover::name,
        kind -> assertContinues(directory, kind, left.get(kind), merged.contains(kind) ? 1 : 3));
  }

  @Test
  @Tag("full")
  void aNativeSavepointThatLacksItsTimersIsRefused() throws Exception {
    String root = directory.toString();
    Leftover kind = Leftover.ROCKSDB_WITH_HEAP_TIMERS;
    String savepoint =
        OtherProcess.onFlink(
            directory,
            HEAP_MEBIBYTES,
            flink ->
                flink
                    .start(kind.configure(trip(Path.of(root), "timers").leg(2, 600)))
                    .readTo(200)
                    .awaitEndedSubtask(Medley.RULES)
                    .savepoint(SavepointFormatType.NATIVE)
                    .toString());

    String refusal =
        RefusedSavepointTest.refusalOf(
            kind.configure(trip(directory, "timers").leg(2, END)).from(savepoint));

    assertTrue(refusal.startsWith("a native savepoint has no timers"), refusal);
  }

  private static Trip trip(Path directory, String name) {
    return new Trip(directory.resolve(name), END, Leftover::first);
  }

  /**
   * Runs the uninterrupted job on Flink, and then starts a job for each kind. Kills their process,
   * and returns what they have left.
   */
  static Map<Leftover, String> killFlink(Path directory, EnumSet<Leftover> kinds) throws Exception {
    String root = directory.toString();
    return OtherProcess.onFlink(
        directory,
        HEAP_MEBIBYTES,
        flink -> {
          assertFalse(flink.finish(trip(Path.of(root), UNINTERRUPTED).leg(1, END)).isEmpty());
          Map<Leftover, String> left = new EnumMap<>(Leftover.class);
          for (Leftover kind : kinds) {
            // The earlier jobs keep the slots and the network buffers of their clusters.
            OnFlink cluster = left.isEmpty() ? flink : new OnFlink();
            left.put(kind, kind.writeOn(cluster, trip(Path.of(root), kind.name())));
          }
          return left;
        });
  }

  static void assertContinues(Path directory, Leftover kind, String left, int parallelism)
      throws Exception {
    Trip trip = trip(directory, kind.name());
    assertIsOfKind(kind, Path.of(left));
    Map<Path, List<Object>> before = filesBelow(trip.path("checkpoints"));

    Trip.Leg leg =
        kind.configure(trip.leg(parallelism, END))
            .with(Leftover::later)
            .with("execution.state-recovery.claim-mode", "CLAIM");
    try (OnCairn cairn = OnCairn.start(leg.from(left))) {
      cairn.readTo(700);
      cairn.kill(); // The job has no checkpoint yet, so it must import Flink's files anew.
      cairn.readTo(700);
      assertEquals(1, cairn.job().checkpoint());
      assertEquals(before, filesBelow(trip.path("checkpoints")));
      Directories.delete(trip.path("checkpoints"));
      cairn.kill();
      assertEquals(trip(directory, UNINTERRUPTED).output(), cairn.finish());
    }
  }

  /** Checks that the settings have had their effect, so that each kind takes its own path. */
  private static void assertIsOfKind(Leftover kind, Path left) throws IOException {
    assertEquals(
        kind.isSavepoint(), Savepoints.metadata(left).getCheckpointProperties().isSavepoint());
    OperatorSubtaskState subtask = Savepoints.operator(left, "totals").getState(0);
    assertEquals(kind == Leftover.ROCKSDB_WITH_HEAP_TIMERS, subtask.getRawKeyedState().hasState());
    KeyedStateHandle keyed = subtask.getManagedKeyedState().iterator().next();
    if (kind.name().startsWith("HEAP")) {
      assertEquals(KeyGroupsStateHandle.class, keyed.getClass());
      assertEquals(kind == Leftover.HEAP_COMPRESSED, Savepoints.isCompressed(left, "totals"));
      assertEquals(
          kind == Leftover.HEAP_IN_MERGED_FILES,
          ((KeyGroupsStateHandle) keyed).getDelegateStateHandle()
              instanceof SegmentFileStateHandle);
      return;
    }
    IncrementalRemoteKeyedStateHandle database = (IncrementalRemoteKeyedStateHandle) keyed;
    assertEquals(
        kind == Leftover.ROCKSDB_IN_MERGED_FILES,
        database.getMetaDataStateHandle() instanceof SegmentFileStateHandle);
    if (kind == Leftover.ROCKSDB_INCREMENTAL) {
      assertTrue(database.getCheckpointedSize() < database.getStateSize(), "no file is reused");
    } else if (kind == Leftover.ROCKSDB_FULL) {
      assertEquals(List.of(), database.getSharedState());
    }
  }

  private static Map<Path, List<Object>> filesBelow(Path directory) throws IOException {
    Map<Path, List<Object>> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.toList()) {
        int content = Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file));
        files.put(file, List.of(Files.getLastModifiedTime(file), content));
      }
    }
    return files;
  }
}
