package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RoundTripTest.END;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.api.JobDefinitionException;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts jobs from savepoints of Flink that they cannot use, and exports to the wrong places. */
@Tag("full")
final class RefusedSavepointTest {
  private static final String COPY_AGAIN =
      "copy the savepoint's whole directory again, or take another savepoint";

  @TempDir static Path shared;

  private static OnFlink flink;
  private static Path original;

  @TempDir Path directory;

  private Path savepoint;
  private Trip.Leg leg;

  private static DataStream<String> steps(DataStream<Long> numbers) {
    return Medley.totals(numbers).uid("totals").union(Medley.held(numbers.rebalance(), true));
  }

  @BeforeAll
  static void takeSavepoints() throws Exception {
    flink = new OnFlink();
    // The sink has no files yet, so that each test can continue in a directory of its own.
    OnFlink.Job job =
        flink.start(
            new Trip(shared, END, RefusedSavepointTest::steps)
                .leg(2, 100)
                .with("execution.checkpointing.data-inline-threshold", "0"));
    original = job.readTo(100).savepointAndCancel();
  }

  @AfterAll
  static void stopFlink() throws Exception {
    flink.close();
  }

  @BeforeEach
  void copySavepoint() throws IOException {
    savepoint = directory.resolve("savepoint");
    Directories.copy(original, savepoint);
    leg =
        new Trip(directory.resolve("trip"), END, RefusedSavepointTest::steps)
            .leg(3, END)
            .from(savepoint);
  }

  /** Returns the reason of a refusal, which must be one line that names the savepoint. */
  static String refusalOf(Trip.Leg leg) {
    String message =
        assertThrows(JobDefinitionException.class, () -> OnCairn.plan(leg)).getMessage();
    assertTrue(message.matches("cannot start from \\S+: .*"), message);
    return message.substring(message.indexOf(": ") + 2);
  }

  /** Checks that Flink does not run a leg either. */
  private static void assertFlinkRefuses(Trip.Leg leg, String reason) {
    Throwable failure = assertThrows(Exception.class, () -> flink.finish(leg));
    assertTrue(
        Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
            .anyMatch(cause -> cause.toString().contains(reason)),
        failure::toString);
  }

  @Test
  void stateThatNoOperatorClaimsIsRefusedUnlessItMayBeDropped() throws Exception {
    Trip.Leg renamed =
        leg.with(
            numbers ->
                Medley.totals(numbers).uid("other").union(Medley.held(numbers.rebalance(), true)));
    String owner =
        "the operator 'Totals' (uid totals, id %s)"
            .formatted(Savepoints.operator(savepoint, "totals").getOperatorID());
    assertEquals(
        "it has state of "
            + owner
            + ", which the job does not have: give an operator that uid, or drop the state with"
            + " --allowNonRestoredState",
        refusalOf(renamed));
    assertFlinkRefuses(renamed, "Cannot map checkpoint/savepoint state for operator");

    Trip.Leg allowed = renamed.with("execution.state-recovery.ignore-unclaimed-state", "true");
    assertEquals(
        List.of("The state of " + owner + " is dropped."),
        OnCairn.plan(allowed).submission().droppedState());
    assertSameAsFlink(allowed);
  }

  @Test
  void aUidHashClaimsTheStateOfAnotherOperator() throws Exception {
    String hash = Savepoints.operator(savepoint, "totals").getOperatorID().toHexString();
    assertSameAsFlink(
        leg.with(
            numbers ->
                Medley.totals(numbers)
                    .uid("other")
                    .setUidHash(hash)
                    .union(Medley.held(numbers.rebalance(), true))));
  }

  private void assertSameAsFlink(Trip.Leg changed) throws Exception {
    Trip other = new Trip(directory.resolve("flink"), END, changed.steps());
    List<String> expected =
        flink.finish(
            new Trip.Leg(other, other.steps(), changed.parallelism(), END, changed.settings()));
    assertFalse(expected.isEmpty());
    try (OnCairn cairn = OnCairn.start(changed)) {
      assertEquals(expected, cairn.finish());
    }
  }

  @Test
  void anotherMaximumParallelismIsRefused() {
    Trip.Leg changed = leg.with("pipeline.max-parallelism", "64");
    String refusal = refusalOf(changed);
    assertTrue(
        refusal.endsWith("has the maximum parallelism 128, but the job sets 64: set 128 or none"),
        refusal);
    assertFlinkRefuses(changed, "Max parallelism mismatch");
  }

  @Test
  void aParallelismAboveTheStoredMaximumIsRefused() {
    String refusal = refusalOf(leg.with("parallelism.default", "129"));
    assertTrue(refusal.endsWith("but its parallelism is 129: lower the parallelism"), refusal);
  }

  @Test
  void aKeyOfAnotherTypeFailsTheJobBeforeItReads() throws Exception {
    Trip.Leg changed =
        leg.with(
            numbers ->
                numbers
                    .keyBy(number -> number, Types.LONG)
                    .map(Object::toString, Types.STRING)
                    .uid("totals")
                    .union(Medley.held(numbers.rebalance(), true)));
    try (OnCairn cairn = OnCairn.start(changed)) {
      Throwable failure = assertThrows(LocalJobException.class, cairn::finish);
      assertTrue(failure.getMessage().contains("cannot read its keys"), failure::toString);
    }
  }

  @Test
  void aPathWithoutMetadataIsRefused() throws IOException {
    Files.delete(savepoint.resolve("_metadata"));
    for (Path path : List.of(savepoint, directory.resolve("absent"))) {
      assertEquals(
          "there is no file _metadata: name the directory that Flink has printed when the"
              + " savepoint was complete, or the directory chk-N of a retained checkpoint",
          refusalOf(leg.from(path)));
    }
  }

  @Test
  void aFileSystemThatFlinkDoesNotKnowIsRefused() {
    String refusal = refusalOf(leg.from("unknown:///savepoint"));
    assertTrue(refusal.contains("file system implementation for scheme 'unknown'"), refusal);
  }

  @Test
  void truncatedMetadataIsRefused() throws IOException {
    byte[] whole = Files.readAllBytes(savepoint.resolve("_metadata"));
    for (int length : new int[] {0, 3, 8, whole.length / 2, whole.length - 1}) {
      replace(savepoint.resolve("_metadata"), Arrays.copyOf(whole, length));
      assertEquals(
          "its metadata is truncated or damaged, or is not from this or an earlier version of"
              + " Flink: "
              + COPY_AGAIN,
          refusalOf(leg));
    }
  }

  @Test
  void eachFileThatIsTruncatedOrMissingIsNamed() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(savepoint)) {
      files = all.filter(file -> !file.endsWith("_metadata")).toList();
    }
    assertTrue(files.size() >= 4, "both subtasks have keyed state and operator state");
    for (Path file : files) {
      byte[] whole = Files.readAllBytes(file);
      String named = "its file " + file.getFileName();
      replace(file, Arrays.copyOf(whole, whole.length - 1));
      assertEquals(
          "%s has only %d of %d bytes: %s"
              .formatted(named, whole.length - 1, whole.length, COPY_AGAIN),
          refusalOf(leg));
      Files.delete(file);
      assertEquals(named + " is missing: " + COPY_AGAIN, refusalOf(leg));
      Files.write(file, whole);
    }
  }

  /** Does not write to the old file, which may be a hard link. */
  private static void replace(Path file, byte[] content) throws IOException {
    Files.delete(file);
    Files.write(file, content);
  }

  @Test
  void aJobWhoseSavepointIsDeletedBeforeItsFirstCheckpointDoesNotRestartEmpty() throws Exception {
    try (OnCairn cairn = OnCairn.start(leg)) {
      cairn.readTo(200);
      Directories.delete(savepoint);
      cairn.kill();
      Throwable failure = assertThrows(LocalJobException.class, cairn::finish);
      assertTrue(failure.getMessage().contains("there is no file _metadata"), failure::toString);
    }
  }

  @Test
  void anExportOverwritesNothingAndLeavesNothingIfItFails() throws Exception {
    LocalSavepoint saved;
    try (OnCairn cairn = OnCairn.start(leg)) {
      cairn.readTo(200);
      saved = cairn.savepoint();
    }
    for (Path taken : List.of(savepoint, savepoint.resolve("_metadata"))) {
      String refusal =
          assertThrows(IOException.class, () -> OnCairn.export(saved, taken)).getMessage();
      assertTrue(refusal.endsWith("is not an empty directory: choose a new directory"), refusal);
    }
    assertEquals(-1, Files.mismatch(original.resolve("_metadata"), savepoint.resolve("_metadata")));

    Directories.delete(saved.snapshot(saved.graph().tasks() - 1));
    Path target = directory.resolve("exported");
    assertThrows(IOException.class, () -> OnCairn.export(saved, target));
    assertEquals(0, target.toFile().list().length);
  }
}
