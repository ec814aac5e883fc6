package io.cairn.statereader.model;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.servers.junit.PlantedSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proves that {@link StoreModelTest} finds a bug in each layer of the state store. */
@Tag("full")
class PlantedStoreBugsTest {
  private static final Path SOURCES = Path.of("../../storage/src/main/java/io/cairn/storage");
  private static final int MAX_SEEDS = 300;

  /** Each failure of a walk begins with this text. Some bugs show in several ways. */
  private static final String ANY_SYMPTOM = "-Dcairn.seed=";

  @TempDir private Path directory;

  /** Runs in the loader of the planted bug. It returns normally if it finds nothing. */
  public static final class Walks implements Function<Path, String> {
    @Override
    public String apply(Path work) {
      try {
        return StoreModelTest.walk(work, 1, MAX_SEEDS).toString();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Does the same with the steady load of a small outbox. */
  public static final class SteadyOutbox implements Function<Path, String> {
    @Override
    public String apply(Path work) {
      try (SteadyRun run = new SteadyRun(work, 0)) {
        run.run(SteadyLoad.OUTBOX, 20);
        return "";
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private PlantedSource edit(String type, String right, String wrong) throws IOException {
    return edit(new PlantedSource(directory), type, right, wrong);
  }

  private static PlantedSource edit(PlantedSource bug, String type, String right, String wrong)
      throws IOException {
    return bug.edit(SOURCES.resolve(type + ".java"), right, wrong);
  }

  @SuppressWarnings("unchecked") // Both tests implement that interface.
  private void assertFound(Class<?> test, String expected, PlantedSource bug) throws Exception {
    var run = (Function<Path, String>) bug.loadClass(test.getName()).getConstructor().newInstance();
    String finding =
        assertThrows(AssertionError.class, () -> run.apply(directory.resolve("work"))).getMessage();
    System.out.println(finding);
    assertTrue(finding.contains(expected), finding);
  }

  @Test
  void removedBlocksTakeTheFilesOfASnapshotInProgressAlong() throws Exception {
    PlantedSource bug =
        edit(
            "state/keyed/BlockRows",
            "family.deleteRange(from.row(removed.first()),",
            "family.dropRange(from.row(0),");
    assertFound(
        Walks.class,
        "it lacks blocks",
        edit(bug, "state/database/StateFamily", "pressure.awaitCollection();", ""));
  }

  @Test
  void aSmallOutboxKeepsOverlappingTombstones() throws Exception {
    PlantedSource bug = edit("state/keyed/BlockRows", "from.row(removed.first())", "from.row(0)");
    assertFound(
        SteadyOutbox.class,
        "comparisons of keys",
        edit(bug, "state/changelog/Changelog", "database.afterSmallSnapshot();", ""));
  }

  @Test
  void aSmallOutboxKeepsDisjointTombstones() throws Exception {
    assertFound(
        SteadyOutbox.class,
        "comparisons of keys",
        edit("state/changelog/Changelog", "database.afterSmallSnapshot();", ""));
  }

  @Test
  void aBarrierLeavesChangesInTheCachesOfTables() throws Exception {
    assertFound(Walks.class, "kind=TABLE", edit("state/KeyedStateStore", "tables.flush();", ""));
  }

  @Test
  void aSweepOfTimersDeletesTheEarliestOne() throws Exception {
    assertFound(
        Walks.class,
        ANY_SYMPTOM,
        edit(
            "state/keyed/TimedRows",
            "until : head.rows.first();",
            "until : after(head.rows.first());"));
  }

  @Test
  void aChangelogMissesTheWritesThatBypassIt() throws Exception {
    assertFound(
        Walks.class,
        "checkpoint",
        edit("state/database/ChangeRecorder", " || sequence != upTo", ""));
  }

  @Test
  void aMaterializationReplacesChangesThatFollowIt() throws Exception {
    assertFound(
        Walks.class,
        "checkpoint",
        edit("state/changelog/LoggedChanges", "entries.subList(0, marked)", "entries"));
  }

  @Test
  void laterWritesAreFlushedIntoASnapshot() throws Exception {
    assertFound(
        Walks.class,
        ANY_SYMPTOM,
        edit("state/database/StateDatabase", "pressure.keepApart(newestCollection);", ""));
  }

  @Test
  void aHandleOmitsTheSegmentOfItsParentIndex() throws Exception {
    assertFound(
        Walks.class,
        "checkpoint",
        edit("snapshot/SnapshotIndex", "segments.add(parent.location().segment());", ""));
  }

  @Test
  void aRescaleDropsTheLastKeyGroup() throws Exception {
    assertFound(
        Walks.class,
        "parallelism",
        edit("state/rescale/FamilyTrim", "range.last() + 1", "range.last()"));
  }
}
