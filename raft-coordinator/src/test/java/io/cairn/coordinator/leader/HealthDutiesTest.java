package io.cairn.coordinator.leader;

import static io.cairn.coordinator.leader.Scenario.JOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.sickness.Examiner;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.sickness.FailurePlaces;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.health.Reading;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HealthDutiesTest {
  private static final AgentId A2 = new AgentId("a2");
  private static final Reading BROKEN = Reading.failing(10_000, "Read-only file system");

  private final Scenario s = Scenario.withState(100, "", "", "");

  private Map<Integer, TaskCounters> stuck = Map.of();

  @BeforeEach
  void allAreHealthy() {
    List.of("a1", "a2", "a3").forEach(id -> s.disk(id, Reading.HEALTHY));
    s.troubles =
        new AgentTroubles() {
          @Override
          public String trouble(JobId job, CheckpointId checkpoint, int task) {
            return "";
          }

          @Override
          public Map<Integer, TaskCounters> stuckIn(JobId job) {
            return stuck;
          }
        };
  }

  /** Lets the leader act, except that it takes no checkpoints. */
  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      s.nowMillis += 1_000;
      s.elapse(1_000);
      s.proposals().stream()
          .filter(event -> !(event instanceof CheckpointEvent.CheckpointRequest))
          .forEach(s::apply);
      if (s.job().status() == JobStatus.DEPLOYING) {
        s.run();
      }
    }
  }

  private boolean isBarred() {
    return s.state.agent(A2).bars(JOB);
  }

  private int secondsUntilReadmitted() {
    s.disk("a2", Reading.HEALTHY);
    int seconds = -1;
    for (; isBarred() && seconds < 1_000; seconds++) {
      pass(1);
    }
    return seconds;
  }

  private void breakDisk() {
    s.disk("a2", BROKEN);
    pass(5);
  }

  @Test
  void tasksLeaveASickAgentWithoutUsingUpARestart() {
    breakDisk();
    assertFalse(s.placement().contains("a2"));
    assertEquals("agent a2 is sick: its disk fails: Read-only file system", s.job().reason());
    assertEquals(1, s.job().counters().restarts());
    assertEquals(0, s.job().budget().counted());
  }

  @Test
  void anExclusionOutlivesTheLeaderAndTheAgentsProcess() {
    breakDisk();
    s.apply(new AgentEvent.RegisterAgent(A2, "again", "a2", 1, 4, SalvageWait.NONE, "", ""));
    s.copies("a2", Map.of());
    s.examiner = new Examiner(true, CompletableFuture::new);
    pass(100);
    assertTrue(isBarred());
  }

  @Test
  void eachRelapseDoublesTheProbationUntilAUserLiftsIt() {
    for (int seconds : List.of(30, 60, 120)) {
      breakDisk();
      assertEquals(seconds, secondsUntilReadmitted());
    }
    breakDisk();
    s.apply(new HealthEvent.AgentReadmitted("r", A2, "ada"));
    pass(29);
    assertFalse(isBarred());
    pass(1);
    assertEquals(30, secondsUntilReadmitted());
  }

  @ParameterizedTest
  @EnumSource(names = {"MAX_RESTARTS", "INTERVAL_MILLIS"})
  void aJobThatMustNotRestartStays(Setting setting) {
    s.change(setting, 0);
    breakDisk();
    assertTrue(isBarred());
    assertFalse(
        s.apply(new HealthEvent.TasksEvicted(JOB, s.job().attemptNumber(), A2, "")).isAccepted());
    assertEquals(0, s.job().counters().restarts());
  }

  @Test
  void theLastLinkToRecoverIsNotBlamedOnThePeerOfAReadmittedAgent() {
    s.cut("a1", "a2", 60_000);
    s.cut("a3", "a2", 60_000);
    pass(20);
    assertTrue(isBarred());

    s.apply(new HealthEvent.AgentReadmitted("r", A2, "ada"));
    s.disk("a1", Reading.HEALTHY);
    pass(10);
    s.state.agents().values().forEach(agent -> assertFalse(agent.isExcluded(), agent::toString));
  }

  @Test
  void aJobThatFitsNowhereElseStaysAndMayStartThereAgain() {
    s.lose("a3");
    s.stuck("a1", 1);
    s.apply(new HealthEvent.AgentExcluded(A2, 0, Symptom.DISK, ""));
    breakDisk();
    assertEquals(0, s.job().counters().restarts());
    s.phase(TaskPhase.FAILED, 0);
    pass(5);
    assertEquals(JobStatus.RUNNING, s.job().status());
    assertTrue(s.placement().contains("a2"));
    assertEquals(0, s.job().budget().counted());
  }

  @Test
  void suspicionsExcludeAThirdOfTheAgentsAndNothingExcludesAll() {
    assertTrue(excludes("a1", Symptom.LINKS));
    assertFalse(excludes("a2", Symptom.LINKS));
    assertTrue(excludes("a2", Symptom.DISK));
    assertFalse(excludes("a3", Symptom.DISK));
  }

  private boolean excludes(String agent, Symptom symptom) {
    return s.apply(new HealthEvent.AgentExcluded(new AgentId(agent), 0, symptom, "")).isAccepted();
  }

  @Test
  void withoutSelfHealingExclusionsEndAndOnlyADrainMovesTheTasks() {
    assertTrue(excludes("a2", Symptom.DISK));
    s.examiner = new Examiner(false, CompletableFuture::new);
    breakDisk();
    assertFalse(isBarred());
    assertTrue(s.placement().contains("a2"));
    s.apply(new AgentEvent.AgentDraining("d", A2, true, "ada", 0));
    pass(5);
    assertFalse(s.placement().contains("a2"));
  }

  @Test
  void aDrainWhoseCutTimesOutMovesTheTasksFromTheLastCheckpoint() {
    s.apply(new AgentEvent.AgentDraining("d", A2, true, "ada", 0));
    s.request(CheckpointKind.RELOCATION);
    pass(599);
    assertTrue(s.placement().contains("a2"));
    pass(5);
    assertFalse(s.placement().contains("a2"));
    assertEquals(0, s.job().budget().counted());
  }

  /** Begins a checkpoint that lacks only one task of a2, whose snapshot stays in this phase. */
  private void withhold(boolean sink, TaskPhase phase) {
    int missing = sink ? s.placement().lastIndexOf("a2") : s.placement().indexOf("a2");
    s.request(CheckpointKind.PERIODIC);
    s.ack(2, IntStream.range(0, 4).filter(task -> task != missing).toArray());
    s.apply(
        new JobEvent.TaskStatusUpdate(
            JOB, s.job().attemptNumber(), missing, phase, new CheckpointId(2), ""));
  }

  @Test
  void aLargeUploadIsNoSicknessUntilItStops() {
    withhold(false, TaskPhase.LOCAL);
    var upload = new AgentSigns.Upload(JOB, new CheckpointId(2), s.placement().indexOf("a2"));
    for (long bytes = 0; bytes < 20; bytes++) {
      s.signs("a2", new AgentSigns(Map.of(), Map.of(), Map.of(upload, bytes), null, Set.of()));
      pass(10);
    }
    assertFalse(isBarred());
    pass(35);
    assertFalse(s.placement().contains("a2"));
    assertTrue(isBarred());
    assertFalse(s.state.agent(A2).isExcluded());
    pass(300);
    assertFalse(isBarred());
  }

  @ParameterizedTest
  @CsvSource({"true, LOCAL, true", "false, STARTED, true", "false, LOCAL, false"})
  void aSlowSinkAHotKeyAndAStoreThatTakesNoWritesAreNoSickness(
      boolean sink, TaskPhase phase, boolean writable) {
    if (!writable) {
      s.examiner =
          new Examiner(true, () -> CompletableFuture.failedFuture(new IOException("safe mode")));
    }
    withhold(sink, phase);
    pass(200);
    assertEquals(List.of(), s.state.agent(A2).exclusions());
  }

  @Test
  void theLastAgentToRecoverFromAnOutageGetsTimeToTryAgain() {
    int first = s.placement().indexOf("a1");
    int last = s.placement().indexOf("a2");
    s.request(CheckpointKind.PERIODIC);
    for (int task : List.of(first, last)) {
      s.apply(
          new JobEvent.TaskStatusUpdate(
              JOB, s.job().attemptNumber(), task, TaskPhase.LOCAL, new CheckpointId(2), ""));
    }
    pass(60);
    s.ack(2, first);
    pass(15);
    assertFalse(isBarred());
    pass(10);
    assertTrue(isBarred());
  }

  @Test
  void aJobLeavesTheAgentOnWhichItHasFailedTwice() {
    for (int i = 0; i < 2; i++) {
      int task = s.placement().indexOf("a2");
      assertTrue(task >= 0);
      s.apply(
          new JobEvent.TaskStatusUpdate(
                  JOB, s.job().attemptNumber(), task, TaskPhase.FAILED, CheckpointId.NONE, "")
              .withTexts("no such file", "java.io.IOException"));
      pass(5);
    }
    assertFalse(s.placement().contains("a2"));
    assertFalse(isBarred());

    // A user who has mended the machine for another job has mended it for this one too.
    s.apply(new HealthEvent.AgentExcluded(A2, 9, Symptom.FAILURES, ""));
    assertEquals(List.of("a2", "a2"), FailurePlaces.of(s.state, s.job()).get(0).places());
    s.apply(new HealthEvent.AgentReadmitted("r", A2, "ada"));
    assertEquals(List.of(), FailurePlaces.of(s.state, s.job()).get(0).places());
  }

  private void stuckFor(long millis) {
    var still = new TaskCounters.Still(0, TaskCounters.Doing.WORKING, 0, millis, "shop.Lookup.ask");
    stuck = Map.of(2, new TaskCounters(1, 0, 0, 0, 0, 0, still, null, null, 0, TaskHealth.NONE));
    pass(5);
  }

  @Test
  void aTaskThatIsStuckForAWholeTimeoutRestartsOnceIfTheSettingIsOn() {
    stuckFor(600_000);
    s.change(Setting.RESTART_STUCK_TASKS, 1);
    stuckFor(599_999);
    assertEquals(0, s.job().counters().restarts());
    stuckFor(600_000);
    assertEquals(1, s.job().counters().restarts());
    assertTrue(s.job().reason().contains("stuck in shop.Lookup.ask"), s.job().reason());
  }

  @ParameterizedTest
  @CsvSource({"a2, true, true", "a1, true, false", "a2, false, false"})
  void refusedUploadsCountIfTheyKeepToOneAgentWhileAnotherUploads(
      String second, boolean otherUploads, boolean sick) {
    for (String agent : List.of("a2", second, "a2")) {
      s.request(CheckpointKind.PERIODIC);
      if (otherUploads) {
        s.ack(
            s.job().lastCheckpoint().value(),
            s.placement().indexOf(agent.equals("a2") ? "a1" : "a2"));
      }
      s.apply(
          new JobEvent.TaskStatusUpdate(
                  JOB,
                  s.job().attemptNumber(),
                  s.placement().indexOf(agent),
                  TaskPhase.DECLINED,
                  s.job().lastCheckpoint(),
                  "denied")
              .withCause(false, true));
      pass(6);
    }
    assertEquals(sick, isBarred());
    assertEquals(!sick, s.placement().contains("a2"));
  }

  private long remarks(String text) {
    return s.state.timeline().entries().values().stream()
        .filter(entry -> entry.text().contains(text))
        .mapToLong(TimelineEntry::count)
        .sum();
  }

  @Test
  void aHealthyAgentOfAnotherPoolMovesNothingAndTheTimelineSaysWhyOnce() {
    s.lose("a3");
    s.joinPool("b1", 4, "other");
    s.disk("b1", Reading.HEALTHY);
    s.disk("a1", BROKEN);
    breakDisk();
    pass(30);
    assertEquals(0, s.job().counters().restarts());
    assertFalse(isBarred());
    assertEquals(2, remarks("is not excluded (disk), because too few agents of its pool have"));
  }

  @Test
  void noJobIsEvictedToAnAgentWithAnotherTrouble() {
    s.lose("a3");
    s.signs("a1", AgentSigns.of(Map.of(Symptom.DISK, Reading.HEALTHY, Symptom.STORE, BROKEN)));
    breakDisk();
    assertTrue(isBarred());
    assertEquals(0, s.job().counters().restarts());
    assertEquals(1, remarks("stays on a2, because no better agent of its pool has room"));
  }

  @ParameterizedTest
  @CsvSource({"1, FAILURES", "0, LINKS"})
  void aSuspicionGivesWayToAMeasuredFault(long job, Symptom suspicion) {
    s.lose("a3");
    s.apply(new HealthEvent.AgentExcluded(new AgentId("a1"), job, suspicion, ""));
    breakDisk();
    assertEquals(Set.of("a1"), Set.copyOf(s.placement()));
    assertEquals(1, s.job().counters().restarts());
  }

  @Test
  void aSuspicionGivesWayToADrain() {
    s.lose("a3");
    s.apply(new HealthEvent.AgentExcluded(new AgentId("a1"), 1, Symptom.FAILURES, ""));
    s.apply(new AgentEvent.AgentDraining("d", A2, true, "ada", 0));
    assertEquals(List.of(CheckpointKind.RELOCATION), s.requested());
  }

  @Test
  void restartsForACopyGoToThatCopyAndHaveAGrowingPause() {
    s.apply(new HealthEvent.AgentExcluded(new AgentId("a3"), 0, Symptom.STORE, ""));
    s.phase(TaskPhase.FAILED, 0);
    s.elapse(1_000);
    s.start();
    for (long pause : List.of(1_000L, 3_000L)) {
      s.apply(
          new JobEvent.TaskStatusUpdate(
              JOB, s.job().attemptNumber(), 0, TaskPhase.FAILED, new CheckpointId(1), "missing"));
      assertEquals(JobStatus.HELD, s.job().status());
      String keeper = s.placement().contains("a3") ? "a1" : "a3";
      s.disk("a3", Reading.HEALTHY);
      s.keeps(keeper, 1, 0, 1, 2, 3);
      s.elapse(pause - 1);
      s.proposals().forEach(s::apply);
      assertEquals(JobStatus.HELD, s.job().status());
      s.elapse(1);
      s.proposals().forEach(s::apply);
      s.start();
      assertEquals(Set.of(keeper), Set.copyOf(s.placement()));
      assertEquals(0, s.job().budget().counted());
    }
  }

  private void wishesToExit(String agent, long forMillis) {
    var wish = new AgentSigns.Exit("a task hangs", forMillis, 9);
    s.signs(agent, new AgentSigns(Map.of(), Map.of(), Map.of(), wish, Set.of()));
  }

  private List<String> mayExit() {
    return Stream.of("a1", "a2", "a3").filter(id -> s.diagnosis.mayExit(s.place(id))).toList();
  }

  @Test
  void theNextAgentExitsWhenTheLastIsBackAndTheSoundJobRunsAgain() {
    List.of("a1", "a2", "a3").forEach(id -> wishesToExit(id, 1_000));
    pass(5);
    assertEquals(List.of("a1"), mayExit());
    assertEquals(2, remarks("waits, because agent a1 is not back yet"));
    s.apply(
        new AgentEvent.RegisterAgent(
            new AgentId("a1"), "again", "a1", 1, 4, SalvageWait.NONE, "", ""));
    s.disk("a1", Reading.HEALTHY);
    s.start();
    assertEquals(List.of(), mayExit());
    pass(3);
    assertEquals(List.of("a2"), mayExit());
  }

  @Test
  void anAgentThatNeverComesBackDelaysTheNextForABoundedTimeEvenUnderANewLeader() {
    s.lose("a3");
    s.examiner = new Examiner(true, CompletableFuture::new);
    wishesToExit("a1", 500_000);
    pass(119);
    assertEquals(List.of(), mayExit());
    pass(2);
    assertEquals(List.of("a1"), mayExit());
  }
}
