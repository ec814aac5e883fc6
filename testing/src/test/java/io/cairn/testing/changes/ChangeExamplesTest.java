package io.cairn.testing.changes;

import static io.cairn.api.Windows.session;
import static io.cairn.api.Windows.sliding;
import static io.cairn.api.Windows.tumbling;
import static io.cairn.testing.changes.OneOperator.at;
import static io.cairn.testing.changes.OneOperator.counts;
import static io.cairn.testing.changes.OneOperator.pairs;
import static io.cairn.testing.changes.OneOperator.previous;
import static io.cairn.testing.changes.OneOperator.sided;
import static io.cairn.testing.changes.OneOperator.unique;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.Serializers;
import io.cairn.api.Ttl;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.IncompatibleStateException;
import io.cairn.testing.OperatorRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Examples of changes. The golden states have durations of one hour, records between the minutes
 * 600 and 620, and the watermark 620. Release 0.4.0 wrote them without their parameters.
 */
@Tag("slow")
class ChangeExamplesTest {
  @TempDir private Path directory;

  private static Path golden(String name) {
    return Path.of("src/test/resources/golden/state-0.4.0", name);
  }

  /** Restores a state, advances the watermark, adds records, and returns all output. */
  private static List<Object> after(
      Path state, OperatorRun<Object, Object> run, long watermark, Object... records)
      throws Exception {
    try (run) {
      run.restore(state);
      run.rescale(2);
      run.timeReaches(at(watermark));
      run.process(records);
      run.rescale(1);
      run.timeReaches(Long.MAX_VALUE);
      return run.emitted();
    }
  }

  private static void assertRefused(Path state, OperatorRun<Object, Object> run, String text)
      throws Exception {
    try (run) {
      String message =
          assertThrows(IncompatibleStateException.class, () -> run.restore(state)).getMessage();
      assertTrue(message.contains(text) && message.contains("--drop-state operator"), message);
    }
  }

  private Path saved(OperatorRun<Object, Object> run, Object... records) throws Exception {
    try (run) {
      run.timeReaches(at(600));
      run.process(records);
      run.save(directory.resolve("saved"));
      return directory.resolve("saved");
    }
  }

  @Test
  void entriesOfAnEarlierReleaseGetTheDeclaredTtl() throws Exception {
    Path state = golden("ttl");
    assertEquals(List.of("1 after 610"), after(state, previous(Ttl.of(ofHours(1))), 659, 1L));
    assertEquals(List.of("1 after null"), after(state, previous(Ttl.of(ofHours(1))), 660, 1L));
    assertEquals(List.of("1 after 610"), after(state, previous(Ttl.of(ofDays(30))), 9_000, 1L));
    assertEquals(List.of("1 after 610"), after(state, previous(Ttl.of(ofMinutes(25))), 624, 1L));
  }

  @Test
  void keysOfAnEarlierReleaseAreDeduplicatedForTheDeclaredTime() throws Exception {
    Path state = golden("deduplicate");
    assertEquals(List.of(2_050L), after(state, unique(ofDays(1)), 2_000, 2_049L, 2_050L));
    assertEquals(List.of(625L), after(state, unique(ofMinutes(15)), 620, 624L, 625L));
  }

  @Test
  void recordsOfAnEarlierReleaseMatchWithinTheDeclaredInterval() throws Exception {
    Path state = golden("interval-join");
    assertEquals(List.of("610+900"), after(state, pairs(ofHours(5)), 800, sided(null, 900L)));
    assertEquals(List.of("610+-1"), after(state, pairs(ofMinutes(5)), 640, sided(null, 640L)));
  }

  @Test
  void panesOfAnEarlierReleaseFinishAsTheyAre() throws Exception {
    Path state = golden("tumbling");
    assertEquals(
        List.of("600..660: 3", "660..720: 1"),
        after(state, counts(tumbling(ofHours(1))), 630, 640L, 665L));
    assertEquals(
        List.of("600..660: 3", "660..670: 1"),
        after(state, counts(tumbling(ofMinutes(10))), 630, 640L, 665L));
    assertEquals(
        List.of("600..660: 3", "660..1440: 1"),
        after(state, counts(tumbling(ofDays(1))), 630, 640L, 665L));
    assertRefused(
        state, counts(tumbling(ofHours(1)).processingTime()), "from event time to processing time");
  }

  @Test
  void aTreeOfAnEarlierReleaseIsReadByWindowsThatNeedNone() throws Exception {
    assertEquals(
        List.of("618..621: 2", "619..622: 1"),
        after(golden("tree"), counts(sliding(ofMinutes(3), ofMinutes(1))), 620));
  }

  @Test
  void aWindowJoinOfAnEarlierReleaseContinuesOnlyWithItsWindows() throws Exception {
    Path state = golden("window-join");
    assertEquals(
        List.of("610+650"), after(state, pairs(tumbling(ofHours(1))), 630, sided(null, 650L)));
    assertRefused(state, pairs(tumbling(ofDays(1))), "from panes of about 1 h to tumbling, 1 d");
  }

  @Test
  void aTtlCannotBeRemoved() throws Exception {
    assertRefused(saved(previous(Ttl.of(ofDays(7))), 1L), previous(null), "from 7 d to none");
  }

  @Test
  void aTtlCannotBeAdded() throws Exception {
    assertRefused(saved(previous(null), 1L), previous(Ttl.of(ofDays(7))), "from none to 7 d");
  }

  @Test
  void aJoinCannotTakeTheStateOfAnotherKind() throws Exception {
    assertRefused(
        saved(pairs(ofHours(1))), pairs(tumbling(ofHours(1))), "from interval join to window join");
  }

  @Test
  void aRestartDoesNotExtendATtlThatBeganAtTheFirstWatermark() throws Exception {
    try (var run = previous(Ttl.of(ofHours(1)))) {
      run.process(1L);
      run.timeReaches(at(10));
      run.timeReaches(at(60));
      run.rescale(2);
      run.timeReaches(at(70));
      run.process(2L);
      assertEquals(List.of("1 after null", "2 after null"), run.emitted());
    }
  }

  @Test
  void anOpenSessionKeepsItsGap() throws Exception {
    assertEquals(
        List.of("600..670: 3", "700..705: 1", "710..715: 1"),
        after(
            saved(counts(session(ofMinutes(30))), 600L),
            counts(session(ofMinutes(5))),
            600,
            620L,
            640L,
            700L,
            710L));
  }

  @Test
  void anOldSessionMergesWithANewOneThatItReaches() throws Exception {
    assertEquals(
        List.of("600..632: 4", "640..651: 1"),
        after(
            saved(counts(session(ofMinutes(10))), 600L),
            counts(session(ofMinutes(11))),
            600,
            612L,
            640L,
            608L,
            622L));
  }

  /**
   * Returns a state in which the key has skipped a definition. Its hour lasts until minute 720,
   * while a key without records has begun a window of five hours, which lasts until minute 840.
   */
  private Path withSkippedDefinition() throws Exception {
    Path second = directory.resolve("second");
    try (var run = counts(tumbling(ofHours(5)))) {
      run.restore(saved(counts(tumbling(ofHours(1))), 670L));
      run.timeReaches(at(700));
      run.save(second);
    }
    return second;
  }

  @Test
  void aWindowKeepsItsStartIfItsKeyHasSkippedADefinition() throws Exception {
    try (var run = counts(sliding(ofHours(5), ofHours(1)))) {
      run.restore(withSkippedDefinition());
      run.process(790L);
      run.timeReaches(at(1_100));
      assertEquals(
          "[660..720: 1, 720..840: 1, 720..900: 1, 720..960: 1, 720..1020: 1, 780..1080: 1]",
          run.emitted().toString());
    }
  }

  @Test
  void aLongSessionKeepsItsStartIfItsKeyHasSkippedADefinition() throws Exception {
    try (var run = counts(session(ofHours(2)))) {
      run.restore(withSkippedDefinition());
      for (long minute = 730; minute <= 1_330; minute += 100) {
        run.timeReaches(at(minute));
        run.process(minute);
      }
      run.timeReaches(Long.MAX_VALUE);
      assertEquals(List.of("660..720: 1", "730..1450: 7"), run.emitted());
    }
  }

  @Test
  void aRecordWithAWrongDateDoesNotPostponeTheChange() throws Exception {
    assertEquals(
        List.of("600..660: 2", "660..670: 1", "600000..600060: 1"),
        after(
            saved(counts(tumbling(ofHours(1))), 610L, 600_000L),
            counts(tumbling(ofMinutes(10))),
            600,
            650L,
            665L));
  }

  @Test
  void theStatesOfOldWindowsAreDeletedWhenTheyHaveFinished() throws Exception {
    Path end = directory.resolve("end");
    try (var run = counts(tumbling(ofMinutes(10)))) {
      run.restore(saved(counts(tumbling(ofHours(1))), 610L));
      run.timeReaches(at(720));
      run.rescale(1);
      run.save(end);
    }
    try (var resources = StateResources.ofDefaultSizes();
        var store = open(end, resources)) {
      assertEquals(
          Set.of("cairn.generations", "cairn.timers.stream", "panes-1"), store.storedStates());
    }
  }

  @Test
  void theRowsOfAnOldDurationAreDeletedWhenTheyHaveExpired() throws Exception {
    Path end = directory.resolve("end");
    try (var run = previous(Ttl.of(ofHours(2)))) {
      run.restore(golden("ttl"));
      run.timeReaches(at(900));
      run.process(1L);
      run.save(end);
    }
    try (var resources = StateResources.ofDefaultSizes();
        var store = open(end, resources)) {
      var longs = Serializers.longs();
      var rows = store.spans("last", Serializers.integers(), Serializers.pairOf(longs, longs));
      store.setCurrentKey(new byte[Long.BYTES]);
      assertEquals(1, rows.spansBefore(store.currentKeyGroup(), Long.MAX_VALUE).length);
    }
  }

  private static KeyedStateStore open(Path saved, StateResources resources) throws Exception {
    return KeyedStateStore.open(
        saved.resolve("0"), new StateSettings(resources, 128, new KeyGroupRange(0, 127)));
  }
}
