package io.cairn.chaos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.nemesis.BlastRadius;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rounds and stores that are right are accepted, and each kind of wrong one is found. */
class RoundCheckersTest {
  private static final long BOUND = 1_000;

  @Test
  void aCheckpointAbortedByACoordinatorFaultIsFound() {
    assertTrue(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.COORDINATORS, "COMPLETED", 1))).holds());

    Verdict wrong =
        BlastRadiusChecker.judge(List.of(round(BlastRadius.COORDINATORS, "ABORTED TIMEOUT", 1)));
    assertEquals(1, wrong.violations().size());
    assertTrue(wrong.violations().get(0).contains("checkpoint 7 of bank, which had 3 of 8 acks"));
  }

  @Test
  void tasksRestartedByAFaultThatIsNotOfAgentsAreFound() {
    assertFalse(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.COORDINATORS, "COMPLETED", 2))).holds());
    assertFalse(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.STORE, "COMPLETED", 2))).holds());
    assertTrue(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.STORE, "ABORTED TIMEOUT", 1))).holds());
    assertTrue(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.AGENTS, "ABORTED TASK_LOST", 2)))
            .holds());
  }

  @Test
  void aCheckpointThatBeganUnderAFaultOfCoordinatorsAndWasAbortedIsFound() {
    assertFalse(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.COORDINATORS, "COMPLETED", 1, 1)))
            .holds());
    assertTrue(
        BlastRadiusChecker.judge(List.of(round(BlastRadius.STORE, "COMPLETED", 1, 1))).holds());
  }

  @Test
  void eachFaultOfAMixIsCounted() {
    Round mixed =
        new Round(1, "a+b", BlastRadius.AGENTS, "acks", "seen", 50, 100, 200, List.of(), List.of());
    assertEquals(Map.of("a", 1, "b", 1, "a+b", 1), FaultsHit.count(List.of("a+b"), List.of(mixed)));
  }

  @Test
  void aLateOrMissingRecoveryIsFound() {
    assertTrue(Liveness.judge(List.of(recovered(1_100)), BOUND).holds());
    assertFalse(Liveness.judge(List.of(recovered(1_101)), BOUND).holds());
    assertFalse(Liveness.judge(List.of(recovered(-1)), BOUND).holds());
  }

  private static Verdict standingStill(String alarms, int seconds) throws Exception {
    return standingStill(alarms, seconds, Set.of());
  }

  private static Verdict standingStill(String alarms, int seconds, Set<Integer> unanswered)
      throws Exception {

    JobInfo job =
        Answers.read(
            """
            {"id":1,"name":"bank","state":"RUNNING","checkpointing":"ON","lastCompleted":7}
            """,
            JobInfo.class);
    HealthInfo health = Answers.read("{\"alarms\":[" + alarms + "]}", HealthInfo.class);
    CheckpointAlarmChecker reported = new CheckpointAlarmChecker(2_000);
    for (int second = 0; second <= seconds; second++) {
      if (unanswered.contains(second)) {
        reported.unanswered();
      } else {
        reported.look(1_000L * second, List.of(job), health, Map.of(1L, List.of()));
      }
    }
    return reported.verdict();
  }

  @Test
  void aStalledJobWithoutAnAlarmIsFoundOnce() throws Exception {
    assertTrue(standingStill("", 15).holds());
    assertEquals(1, standingStill("", 40).violations().size());
    String alarm = "{\"severity\":\"%s\",\"subjects\":[\"%s\"]}";
    assertTrue(standingStill(alarm.formatted("critical", "bank"), 40).holds());
    assertFalse(standingStill(alarm.formatted("warning", "bank"), 40).holds());
    assertFalse(standingStill(alarm.formatted("critical", "other"), 40).holds());
    Set<Integer> often = Set.of(5, 10, 15, 20, 25, 30, 35, 40);
    assertTrue(standingStill("", 40, often).holds(), "while there is no majority");
    assertFalse(standingStill("", 40, Set.of(15)).holds());
  }

  /** Of a flow that grows only in these seconds, looked at once a second for two minutes. */
  private static Verdict flowing(OutputChecker output, boolean committed, Set<Integer> growing) {
    long amount = 0;
    for (int second = 0; second <= 120; second++) {
      amount += growing.contains(second) ? 100 : 0;
      Flow flow = new Flow("slow", "slow", amount, committed, Duration.ofSeconds(12));
      output.look(1_000L * second, List.of(flow), () -> "nothing needs attention");
    }
    return output.verdict();
  }

  @Test
  void aJobThatHasInputAndNoOutputIsFoundOnce() {
    assertTrue(flowing(new OutputChecker(), false, Set.of(2, 44, 86)).holds());

    Verdict stuck = flowing(new OutputChecker(), false, Set.of(2));
    assertEquals(1, stuck.violations().size());
    String found = stuck.violations().get(0);
    assertTrue(found.startsWith("slow has input, but no output since 2000 ms"), found);
    assertTrue(found.endsWith("nothing needs attention"), found);
  }

  @Test
  void faultsOfCoordinatorsExplainOnlyThatNothingIsCommitted() {
    assertTrue(flowing(excused(OutputChecker.Excuse.COMMITS), true, Set.of()).holds());
    assertFalse(flowing(excused(OutputChecker.Excuse.COMMITS), false, Set.of()).holds());
    assertTrue(flowing(excused(OutputChecker.Excuse.ALL), false, Set.of()).holds());
  }

  private static OutputChecker excused(OutputChecker.Excuse excuse) {
    OutputChecker output = new OutputChecker();
    output.excuse(excuse);
    return output;
  }

  /** Judges a job whose output ends at one second, and whose alarm begins at another. */
  private static Verdict reported(int outputUntil, int alarmFrom) throws Exception {

    HealthInfo quiet = Answers.read("{}", HealthInfo.class);
    HealthInfo alarm =
        Answers.read(
            """
            {"alarms":[{"kind":"job-stands-still","severity":"critical","subjects":["slow"]}]}
            """,
            HealthInfo.class);
    OutputChecker output = new OutputChecker();
    OutputAlarmChecker reported = new OutputAlarmChecker(output);
    for (int second = 0; second <= 120; second++) {
      Flow flow = new Flow("slow", "slow", Math.min(second, outputUntil), false, Duration.ZERO);
      output.look(1_000L * second, List.of(flow), () -> "");
      reported.look(1_000L * second, second < alarmFrom ? quiet : alarm);
    }
    return reported.verdict();
  }

  @Test
  void anAlarmThatIsMissingOrWrongIsFound() throws Exception {
    int never = 1_000;
    assertTrue(reported(never, never).holds());
    assertTrue(reported(60, 83).holds());
    assertFalse(reported(60, never).holds());
    assertFalse(reported(never, 60).holds());
  }

  @Test
  void outputIsAwaitedUntilItCameAgainOrWasFoundMissing() {
    OutputChecker output = new OutputChecker();
    assertTrue(flowing(output, false, Set.of(2, 44, 86, 110)).holds());
    assertEquals("", output.awaited(109_000));
    assertEquals("slow", output.awaited(110_000));

    OutputChecker stuck = new OutputChecker();
    assertFalse(flowing(stuck, false, Set.of(2)).holds());
    assertEquals("", stuck.awaited(110_000));
  }

  @Test
  void aFaultThatWasNeverHitIsFound() {
    List<Round> rounds = List.of(recovered(200));
    assertTrue(FaultsHit.judge(List.of("kill-leader"), rounds).holds());
    assertEquals(
        Map.of("kill-leader", 1, "pause-leader", 0),
        FaultsHit.count(List.of("kill-leader", "pause-leader"), rounds));
    assertFalse(FaultsHit.judge(List.of("kill-leader", "pause-leader"), rounds).holds());
  }

  @Test
  void missingAndLeftOverFilesAreFound() {
    assertTrue(store(Set.of("a", "b"), Set.of("a", "b")).holds());
    assertTrue(store(Set.of("a", "b"), Set.of("a")).violations().get(0).contains("missing: [b]"));
    assertTrue(store(Set.of("a"), Set.of("a", "c")).violations().get(0).contains("left over: [c]"));
  }

  @Test
  void pendingMetadataIsLeftOverUnlessItsCheckpointIsPublished() {
    assertTrue(store(Set.of("1/_metadata"), Set.of("1/_metadata", "1/_metadata.pending")).holds());
    assertFalse(store(Set.of(), Set.of("1/_metadata.pending")).holds());
  }

  private static Verdict store(Set<String> needed, Set<String> present) {
    return StoreContents.judge(new StoreContents.Found(needed, present));
  }

  private static Round round(BlastRadius blastRadius, String outcome, long attemptAfter) {
    return round(blastRadius, outcome, attemptAfter, 0);
  }

  private static Round round(
      BlastRadius blastRadius, String outcome, long attemptAfter, long aborted) {
    return new Round(
        1,
        "kill-leader",
        blastRadius,
        "acks",
        "seen",
        50,
        100,
        200,
        List.of(new Round.PendingCheckpoint("bank", 1, 7, 3, 8, outcome)),
        List.of(new Round.Attempts("bank", 1, attemptAfter, aborted)));
  }

  private static Round recovered(long at) {
    return new Round(
        1,
        "kill-leader",
        BlastRadius.COORDINATORS,
        "acks",
        "seen",
        50,
        100,
        at,
        List.of(),
        List.of());
  }
}
