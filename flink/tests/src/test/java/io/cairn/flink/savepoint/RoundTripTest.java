package io.cairn.flink.savepoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.local.LocalSavepoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves running jobs from Flink to Cairn and back. Their output must be that of an uninterrupted
 * run on Flink.
 */
@Tag("slow")
final class RoundTripTest {
  static final long END = 1_600;

  private static final String COMPRESSION = "execution.checkpointing.snapshot-compression";

  private static OnFlink flink;

  @TempDir Path directory;

  @BeforeAll
  static void startFlink() throws Exception {
    flink = new OnFlink();
  }

  @AfterAll
  static void stopFlink() throws Exception {
    flink.close();
  }

  private Trip trip(Trip.Steps steps) {
    return new Trip(directory.resolve("trip"), END, steps);
  }

  private List<String> uninterrupted(Trip.Steps steps) throws Exception {
    List<String> lines = flink.finish(new Trip(directory.resolve("flink"), END, steps).leg(1, END));
    assertFalse(lines.isEmpty());
    return lines;
  }

  @Test
  void everyKindOfStateGoesToCairnAndBackAtOtherParallelisms() throws Exception {
    Trip trip;
    Path imported;
    int tries = 0;
    do { // The savepoint must have files to commit. In rare runs, Flink leaves none.
      trip = new Trip(directory.resolve("trip-" + tries), END, Medley::later);
      OnFlink.Job first = flink.start(trip.leg(2, 500).with(Medley::first));
      imported = first.readTo(200).awaitEndedSubtask(Medley.RULES).readTo(500).savepointAndCancel();
    } while (trip.pendingFiles() == 0 && ++tries < 3);
    assertTrue(trip.pendingFiles() > 0, "Flink has left no file to commit");
    assertTrue(Savepoints.operator(imported, Medley.RULES).isFullyFinished());
    long importedId = Savepoints.metadata(imported).getCheckpointId();

    Path exported;
    try (OnCairn cairn = OnCairn.start(trip.leg(3, 1_100).from(imported))) {
      cairn.readTo(700);
      cairn.kill(); // The job has no checkpoint yet, so it must import the savepoint anew.
      cairn.readTo(700);
      assertEquals(1, cairn.job().checkpoint());
      Directories.delete(imported);
      cairn.readTo(900);
      cairn.kill();
      cairn.readTo(1_100);
      exported = cairn.export(cairn.savepoint());
    }
    assertTrue(trip.pendingFiles() > 0);
    assertEquals(importedId + 2, Savepoints.metadata(exported).getCheckpointId());
    assertTrue(Savepoints.operator(exported, Medley.RULES).isFullyFinished());
    assertEquals(
        Medley.TOTALS_KEY_GROUPS, Savepoints.operator(exported, "totals").getMaxParallelism());
    assertEquals(
        Medley.SESSIONS_KEY_GROUPS, Savepoints.operator(exported, "sessions").getMaxParallelism());

    Path moved = Files.move(exported, directory.resolve("moved"));
    assertEquals(uninterrupted(Medley::first), flink.finish(trip.leg(2, END).from(moved)));
  }

  @Test
  @Tag("full")
  void compressedSavepointsOfStoppedJobsGoBothWaysThroughARescale() throws Exception {
    Trip trip = trip(Medley::first);
    OnFlink.Job first = flink.start(trip.leg(3, 500).with(COMPRESSION, "true"));
    Path imported = first.readTo(500).awaitEndedSubtask(Medley.RULES).stop();
    assertTrue(Savepoints.isCompressed(imported, "totals"));

    Path exported;
    try (OnCairn cairn =
        OnCairn.start(trip.leg(1, 1_100).with(COMPRESSION, "true").from(imported))) {
      cairn.readTo(700);
      cairn.rescale(4);
      cairn.readTo(900);
      cairn.rescale(2);
      cairn.readTo(1_100);
      exported = cairn.export(cairn.stop());
    }
    assertEquals(uninterrupted(Medley::first), flink.finish(trip.leg(3, END).from(exported)));
  }

  @Test
  @Tag("full")
  void aJobThatBeganOnCairnGoesToFlinkAndComesBackAtTheSameParallelism() throws Exception {
    Trip trip = trip(Medley::first);
    AtomicReference<Path> exported = new AtomicReference<>();
    try (OnCairn cairn = OnCairn.start(trip.leg(2, 500))) {
      cairn.readTo(500);
      Gate.await(
          "the source of the rules has ended",
          () -> {
            cairn.job().checkpoint();
            exported.set(cairn.export(cairn.savepoint()));
            return Savepoints.operator(exported.get(), Medley.RULES).isFullyFinished();
          });
    }
    Path imported = flink.start(trip.leg(2, 1_100).from(exported.get())).readTo(1_100).stop();
    try (OnCairn cairn = OnCairn.start(trip.leg(2, END).from(imported))) {
      assertEquals(uninterrupted(Medley::first), cairn.finish());
    }
  }

  @Test
  @Tag("full")
  void cairnRestoresWhatItHasExported() throws Exception {
    Trip trip = trip(Medley::first);
    Path exported;
    try (OnCairn cairn = OnCairn.start(trip.leg(3, 500))) {
      cairn.readTo(500);
      exported = cairn.export(cairn.savepoint());
    }
    try (OnCairn cairn = OnCairn.start(trip.leg(2, END).from(exported))) {
      assertEquals(uninterrupted(Medley::first), cairn.finish());
    }
  }

  /** Each reader has one block, so the first reader ends long before the others. */
  @Test
  @Tag("full")
  void aSourceOfWhichOnlySomeSubtasksHaveEndedGoesBothWays() throws Exception {
    Trip.Steps steps =
        numbers -> Medley.held(numbers, false).union(Medley.totals(numbers).uid("t"));
    Trip trip = trip(steps);
    trip.gate().allow(500);
    OnFlink.Job first = flink.start(trip.leg(Trip.BLOCKS, END));
    Path imported = first.readTo(500).awaitEndedSubtask("numbers").savepointAndCancel();
    assertTrue(hasEndedInPart(imported));

    AtomicReference<Path> exported = new AtomicReference<>();
    try (OnCairn cairn = OnCairn.start(trip.leg(Trip.BLOCKS, END).from(imported))) {
      cairn.readTo(500);
      Gate.await(
          "a reader has ended",
          () -> {
            cairn.job().checkpoint();
            exported.set(cairn.export(cairn.savepoint()));
            return hasEndedInPart(exported.get());
          });
    }
    assertEquals(uninterrupted(steps), flink.finish(trip.leg(3, END).from(exported.get())));
  }

  private static boolean hasEndedInPart(Path savepoint) throws IOException {
    OperatorState source = Savepoints.operator(savepoint, "numbers");
    return !source.isFullyFinished()
        && source.getStates().stream().anyMatch(OperatorSubtaskState::isFinished);
  }

  @Test
  @Tag("full")
  void theStateOfSqlOperatorsGoesBothWays() throws Exception {
    Trip trip = trip(SqlSteps::define);
    Path imported = flink.start(trip.leg(2, 500)).readTo(500).savepointAndCancel();
    Path exported;
    try (OnCairn cairn = OnCairn.start(trip.leg(3, 1_100).from(imported))) {
      cairn.readTo(1_100);
      exported = cairn.export(cairn.savepoint());
    }
    assertEquals(uninterrupted(SqlSteps::define), flink.finish(trip.leg(2, END).from(exported)));
  }

  /** The program may still name the savepoint of Flink when a new version continues on Cairn. */
  @Test
  @Tag("full")
  void anOperatorThatIsAddedLaterGetsNoStateFromTheSavepointOfFlink() throws Exception {
    Trip.Steps without = numbers -> Medley.held(numbers.rebalance(), false).disableChaining();
    Trip.Steps with = numbers -> withTotals(without, numbers);
    String allow = "execution.state-recovery.ignore-unclaimed-state";

    Trip trip = trip(with);
    Path imported = flink.start(trip.leg(2, 500)).readTo(500).stop();
    LocalSavepoint saved;
    Trip.Leg second = trip.leg(2, 1_100).with(without).with(allow, "true").from(imported);
    assertFalse(
        OnCairn.plan(second).vertices().stream().map(Vertex::name).anyMatch("Totals"::equals));
    try (OnCairn cairn = OnCairn.start(second)) {
      cairn.readTo(1_100);
      saved = cairn.stop();
    }

    Trip onFlink = new Trip(directory.resolve("flink"), END, with);
    Path one = flink.start(onFlink.leg(2, 500)).readTo(500).stop();
    Trip.Leg dropping = onFlink.leg(2, 1_100).with(without).with(allow, "true").from(one);
    Path two = flink.start(dropping).readTo(1_100).stop();
    try (OnCairn cairn = OnCairn.start(trip.leg(2, END).from(imported), saved)) {
      assertEquals(flink.finish(onFlink.leg(2, END).from(two)), cairn.finish());
    }
  }

  private static DataStream<String> withTotals(Trip.Steps others, DataStream<Long> numbers) {
    return others.apply(numbers).union(Medley.totals(numbers).uid("totals"));
  }
}
