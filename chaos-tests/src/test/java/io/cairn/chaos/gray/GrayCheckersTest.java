package io.cairn.chaos.gray;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.check.Verdict;
import io.cairn.process.history.HistoryEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Gives the checkers of the suite {@code gray} planted faults. */
class GrayCheckersTest {
  @Test
  void aLateCommitOfAnOldCheckpointIsNoNewOutput() {
    assertEquals(OptionalLong.empty(), commitsAt(10).resumedAfter(9_950, false));
    assertEquals(OptionalLong.of(30_000), commitsAt(10, 30, 31).resumedAfter(9_950, false));
  }

  @Test
  void everyTaskMustCommit() {
    Commits ofOne = new Commits(List.of(new Commits.Commit(0, 5, 6)));
    assertEquals(OptionalLong.empty(), ofOne.resumedAfter(0, false));
  }

  @Test
  void commitsThatWaitForSlowSyncsAreNotAtTheUsualPace() {
    assertEquals(OptionalLong.empty(), commitsAt(5, 10, 10, 15, 16, 21, 22).resumedAfter(0, true));
    assertEquals(OptionalLong.of(16_000), commitsAt(5, 10, 15, 16, 17, 18).resumedAfter(0, true));
  }

  @Test
  void aStallAfterTheFirstOutputIsMeasured() {
    assertEquals(20_000, commitsAt(1, 2, 22).longestPauseMillis(0, 23_000));
    assertEquals(30_000, commitsAt(1, 2).longestPauseMillis(0, 32_000));
  }

  @Test
  void onlyASickAgentMayBeExcluded() {
    List<String> found = List.of("no healthy agent is excluded");
    assertEquals(List.of(), broken(excluded("a1", 110, 7)));
    assertEquals(found, broken(excluded("a2", 110, 7)));
    assertEquals(found, broken(excluded("a1", 99, 7)));
    assertEquals(found, broken(excluded("a1", 110, 7), excluded("a1", 140, 8)));
    assertEquals(List.of(), broken(excluded("a1", 140, 7), excluded("a1", 110, 7)));
  }

  @Test
  void onlyASickLeaderMayHandOver() {
    assertEquals(List.of(), broken("{'at':110000,'node':'c1','kind':'sick-leader'}"));
    assertEquals(
        List.of("no healthy leader hands over for sickness"),
        broken("{'at':110000,'node':'c2','kind':'sick-leader'}"));
  }

  @Test
  void theTableHasTheCountAndTheMedian() {
    GrayChecks checks = new GrayChecks(line -> {});
    LongStream.of(40_000, 11_000, 12_500).forEach(each -> checks.measured("bad-agent", each, 900));
    assertEquals("bad-agent 3 12.5 s 40.0 s 0.9 s", checks.table().get(1).replaceAll(" +", " "));
  }

  @Test
  void aPassHasEachSicknessOnceAndValidPairs() {
    GrayOptions options = new GrayOptions(List.of(), 30, 0, 1, true, 1, Path.of("unused"));
    for (int number = 0; number < 10; number++) {
      List<List<GrayFault>> pass =
          options.pass(number, new Random(number)).stream().map(GrayFault::parse).toList();
      assertEquals(
          GrayFault.sicknesses(),
          pass.stream().filter(one -> one.size() == 1).flatMap(List::stream).sorted().toList());
      assertTrue(pass.stream().anyMatch(one -> one.size() == 2));
    }
  }

  @Test
  void unknownFaultsAndImpossiblePairsAreRefused() {
    for (String round :
        List.of("kill-leader", "agent-disk-slow+agent-disk-hangs", "store-outage+bad-agent")) {
      assertThrows(IllegalArgumentException.class, () -> GrayFault.parse(round));
    }
  }

  /** Both tasks commit at these times what they have written 100 ms before. */
  private static Commits commitsAt(long... seconds) {
    List<Commits.Commit> files = new ArrayList<>();
    for (long at : seconds) {
      files.add(new Commits.Commit(0, at * 1_000 - 100, at * 1_000));
      files.add(new Commits.Commit(1, at * 1_000 - 100, at * 1_000));
    }
    return new Commits(files);
  }

  private static String excluded(String agent, int seconds, int index) {
    return "{'at':%d000,'kind':'agent-excluded','agent':'%s','index':%d}"
        .formatted(seconds, agent, index);
  }

  /** Returns the invariants that these events break if a1 and c1 are sick from 100 s to 120 s. */
  private static List<String> broken(String... events) {
    GrayChecks checks = new GrayChecks(line -> {});
    checks.wasSick("a1", 100_000, 120_000);
    checks.wasSick("c1", 100_000, 120_000);
    checks.read(
        List.of(
            Stream.of(events)
                .map(one -> HistoryEvent.parse(one.replace("'", "\"")).orElseThrow())
                .toList()));
    return checks.verdicts().stream().filter(one -> !one.holds()).map(Verdict::invariant).toList();
  }
}
