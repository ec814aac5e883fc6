package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.text.PrivateText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Job 1 has an interval of a second. */
class StateAlarmsTest {
  private static final JobSpec JOB = Samples.pipeline("orders", 1);

  /** What is told so long after the last event, by who saw none of it before. */
  private static String after(long seconds, Scenario scenario) {
    return after(seconds, scenario, Ages.first(scenario.state()));
  }

  private static String after(long seconds, Scenario scenario, Ages seen) {
    Ages now = seen.at(scenario.state(), 1_000 * seconds);
    List<String> told =
        RankedAlarms.of(StateAlarms.of(scenario.state(), now)).alarms().stream()
            .map(
                a ->
                    a.severity().word()
                        + " "
                        + a.subject()
                        + ": "
                        + a.what()
                        + "; "
                        + PrivateText.plain(a.why()))
            .toList();
    return String.join("\n", told);
  }

  private static Scenario aborted(int count) {
    Scenario scenario = Scenario.running(JOB).completed(1, 1);
    for (int id = 2; id < 2 + count; id++) {
      scenario
          .then(Samples.request(1, CheckpointKind.PERIODIC, ""))
          .passing(3_000)
          .then(Samples.abort(1, id, AbortReason.TIMEOUT));
    }
    return scenario;
  }

  @Test
  void aJobThatCheckpointsNeedsNobody() {
    assertEquals("", after(9, Scenario.running(JOB).completed(1, 1)));
  }

  @Test
  void noCheckpointForThreeIntervalsAndTenSecondsIsCritical() {
    Scenario idle = Scenario.running(JOB).completed(1, 1);
    assertEquals("", after(10, idle));
    assertEquals(
        "critical orders: no checkpoint completes; no checkpoint is in progress", after(11, idle));
    Scenario slow =
        Scenario.running(Samples.spec("slow", JOB.graph(), policy(60_000))).completed(1, 1);
    assertEquals("", after(180, slow));
    assertEquals(
        "critical slow: no checkpoint completes; no checkpoint is in progress", after(181, slow));
  }

  private static JobSettings policy(long interval) {
    return new JobSettings(interval, 3_000, 0, 2, 3, 500);
  }

  @Test
  void checkpointsThatUsuallyTakeLongerThanTheIntervalHaveThreeTimesThat() {
    Scenario scenario = Scenario.running(JOB).then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    scenario.passing(8_000).allAcked(1, 1).then(Samples.durable(1, 1));
    assertEquals("", after(24, scenario));
    assertEquals(
        "critical orders: no checkpoint completes; no checkpoint is in progress",
        after(25, scenario));
  }

  @Test
  void noClockOnAWallMakesAnythingLate() {
    long hour = 3_600_000;
    Scenario ahead = Scenario.running(JOB).at(1_000_000 + hour).completed(1, 1).at(1_000_000);
    assertEquals("", after(9, ahead.completed(1, 2)));
    assertEquals(
        "critical orders: no checkpoint completes; no checkpoint is in progress", after(11, ahead));
    Scenario restarts = ahead.then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0)).at(hour * 9);
    assertEquals("warning orders: is RESTARTING", after(1, restarts).replaceAll(";.*", ""));
  }

  @Test
  void aBadRecordIsToldWithItsPositionAndTheCommandThatSkipsIt() {
    String position = "bad record at topic orders-of-all-shops, partition 12, offset 1234567890";
    String command = "cairn job bad-records 1 in skip";
    String reason =
        "IllegalStateException: %s: %s; to go on without it: %s"
            .formatted(position, "it cannot be read ".repeat(10), command);
    Scenario failed =
        Scenario.running(JOB)
            .then(
                new JobEvent.TaskStatusUpdate(
                    new JobId(1),
                    new Attempt(1),
                    0,
                    TaskPhase.FAILED,
                    new CheckpointId(0),
                    reason));
    Alarm alarm = StateAlarms.of(failed.state(), Ages.first(failed.state())).get(0);
    assertEquals(command, PrivateText.plain(alarm.next()));
    assertTrue(alarm.why().contains(position + ": it cannot be read"), alarm.why());
  }

  @Test
  void pausedIsAWarningAndOffIsNone() {
    Scenario running = Scenario.running(JOB).completed(1, 1);
    running.then(Samples.settings(1, "r", Setting.PAUSED, 1L));
    assertEquals(
        "warning orders: its periodic checkpoints are paused; by ada",
        after(500, running).replaceAll("by .*", "by ada"));
    Scenario off = Scenario.running(Samples.spec("off", JOB.graph(), policy(0)));
    assertEquals("", after(500, off));
  }

  @Test
  void resumedCheckpointsHaveTheirTimeToo() {
    Scenario running = Scenario.running(JOB).completed(1, 1);
    running.then(Samples.settings(1, "r", Setting.PAUSED, 1L)).passing(60_000);
    Ages paused = Ages.first(running.state());
    running.then(Samples.settings(1, "s", Setting.PAUSED, 0L));
    assertEquals("", after(10, running, paused));
    assertEquals(
        "critical orders: no checkpoint completes; no checkpoint is in progress",
        after(11, running, paused));
  }

  @Test
  void oneAbortIsAWarningAndThreeInARowAreCritical() {
    assertEquals("warning orders: checkpoint 2 was aborted; TIMEOUT", first(after(1, aborted(1))));
    assertEquals(
        "critical orders: 3 checkpoints in a row were aborted; TIMEOUT",
        first(after(0, aborted(3))));
    assertEquals(
        "critical orders: no checkpoint completes; 3 were aborted, the last: TIMEOUT",
        first(after(20, aborted(3))));
  }

  private static String first(String text) {
    int colon = text.indexOf("TIMEOUT");
    return colon < 0 ? text : text.substring(0, colon + "TIMEOUT".length());
  }

  @Test
  void aLateCheckpointNamesTheTaskThatItWaitsFor() {
    Scenario scenario =
        Scenario.running(Samples.spec("slow", JOB.graph(), policy(60_000)))
            .then(Samples.request(1, CheckpointKind.PERIODIC, ""))
            .then(Samples.inlineAck(1, 1, 0, 1));
    String told = after(11, scenario);
    assertEquals(
        "warning slow: checkpoint 1 is late; waits for",
        told.substring(0, told.indexOf("waits for") + "waits for".length()));
    assertEquals(true, told.contains("/0 on a1, which has not seen the barrier"), told);
  }

  @Test
  void aJobThatDoesNotRunIsCriticalAfterTenSeconds() {
    assertEquals("warning orders: is DEPLOYING; ", after(10, Scenario.deploying(JOB)));
    assertEquals(
        "critical orders: is DEPLOYING; it waits for read/0 on a1, count/0 on a1, write/0 on a1 to"
            + " load the code and open",
        after(11, Scenario.deploying(JOB)));
  }

  @Test
  void aJobThatFailsAgainAndAgainIsCriticalThoughItCompletesCheckpoints() {
    String told = after(1, failedFourTimes());
    assertEquals(
        "critical orders: failed 4 times in a minute", told.substring(0, told.indexOf(';')));
    assertEquals("", after(9, Scenario.running(JOB).completed(1, 1)));
  }

  @Test
  void aRollingRestartOfTheAgentsIsNotASeriesOfFailures() {
    Scenario scenario = Scenario.running(JOB);
    int tasks = JOB.graph().taskCount();
    AgentId agent = Scenario.PLACE.agent();
    for (int attempt = 1; attempt <= 4; attempt++) {
      scenario
          .then(new AgentEvent.AgentDraining("drain" + attempt, agent, true, "ada", 5))
          .then(Samples.request(1, CheckpointKind.RELOCATION, ""));
      for (int task = 0; task < tasks; task++) {
        scenario.then(Samples.inlineAck(1, attempt, task, attempt));
      }
      scenario
          .then(Samples.durable(1, attempt))
          .then(new AgentEvent.AgentDraining("undrain" + attempt, agent, false, "ada", 5))
          .then(Samples.start(1, attempt, attempt, tasks, Scenario.PLACE))
          .allRunning(attempt + 1L);
    }
    assertEquals(5, scenario.state().existing(new JobId(1)).attemptNumber().value());
    assertEquals("", after(0, scenario));
  }

  private static Scenario failedFourTimes() {
    Scenario scenario = Scenario.running(JOB);
    for (int attempt = 1; attempt <= 4; attempt++) {
      scenario
          .completed(attempt, attempt)
          .then(Samples.status(1, attempt, 0, TaskPhase.FAILED, 0))
          .passing(2_000)
          .then(Samples.start(1, attempt, attempt, JOB.graph().taskCount(), Scenario.PLACE))
          .allRunning(attempt + 1L);
    }
    return scenario;
  }

  @Test
  void aJobThatHasGotOverItsFailuresIsAWarning() {
    Scenario scenario = failedFourTimes();
    Ages seen = Ages.first(scenario.state());
    scenario.passing(8_000).completed(5, 5);
    assertEquals("critical", after(15 - 9, scenario, seen).substring(0, 8));
    assertEquals(
        "warning orders: failed 4 times in a minute",
        after(16 - 8, scenario, seen).replaceAll(";.*", ""));
  }

  @Test
  void aJobThatRestartsAllTheTimeIsJudgedByItsCheckpointsToo() {
    Scenario scenario = Scenario.running(JOB).completed(1, 1).passing(8_000);
    scenario.then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0));
    assertEquals("warning orders: is RESTARTING", after(1, scenario).replaceAll(";.*", ""));
    assertEquals(
        "critical orders: no checkpoint completes; the job is RESTARTING: read/0 failed",
        after(5, scenario).replaceAll("failed.*", "failed"));
  }

  @Test
  void belowLevel8AJobWithoutASlotForEachTaskIsCriticalAtOnce() {
    JobSpec wide = Samples.pipeline("wide", 40);
    assertEquals(
        "critical wide: does not run: too few free slots; it needs "
            + wide.graph().taskCount()
            + ", 80 are free",
        after(0, Scenario.submitted(SinceLevel.CHAIN_SLOTS - 1, wide)));
  }

  @Test
  void fromLevel8OnAJobNeedsASlotForEachChain() {
    Scenario wide = Scenario.submitted(Samples.pipeline("wide", 41));
    assertEquals(
        "critical wide: does not run: too few free slots; it needs 82, 80 are free",
        after(0, wide));
  }

  @Test
  void regionsThatStillRunDoNotCountAgainstTheirOwnJob() {
    Scenario s =
        Scenario.submitted(Samples.apart("wide", 40))
            .then(Samples.start(1, 0, 0, 80, Scenario.PLACE))
            .allRunning(1);
    s.then(Samples.register("a2", "smaller", 1)).then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0));
    assertEquals("warning wide: is RESTARTING; read/0 failed: why", after(0, s));
  }

  private static Scenario failed() {
    Scenario scenario = Scenario.running(JOB);
    for (int attempt = 1; !scenario.job().status().isEnded(); attempt++) {
      scenario.then(
          new JobEvent.TaskStatusUpdate(
              scenario.job().id(),
              scenario.job().attemptNumber(),
              0,
              TaskPhase.FAILED,
              io.cairn.coordinator.protocol.value.CheckpointId.NONE,
              "java.lang.IllegalStateException: no more at x.Y.z(Y.java:3)"));
      if (!scenario.job().status().isEnded()) {
        scenario
            .passing(100_000)
            .then(Samples.start(1, attempt, 0, JOB.graph().taskCount(), Scenario.PLACE))
            .allRunning(attempt + 1L);
      }
    }
    return scenario;
  }

  @Test
  void aJobThatFailedIsCriticalUntilAnotherHasItsName() {
    Scenario scenario = failed();
    assertEquals(
        "critical orders: has FAILED for good; read/0 failed: IllegalStateException: no more",
        after(100_000, scenario));
    scenario.then(new JobEvent.SubmitJob("again", JOB));
    assertEquals("warning orders: is SUBMITTED; ", after(1, scenario));
  }

  @Test
  void aJobThatFailedAndIsCancelledHasBeenSeen() {
    Scenario scenario = failed();
    scenario.then(new JobEvent.StopJob("seen", scenario.job().id(), StopMode.CANCEL));
    assertEquals("", after(100_000, scenario));
  }

  @Test
  void lostAndDrainedAgentsAreWarnings() {
    Scenario scenario = Scenario.bootstrapped();
    AgentId lost = new AgentId("a1");
    scenario.then(new AgentEvent.AgentLost(lost, new Incarnation(1), SalvageWait.NONE, false));
    scenario.then(new AgentEvent.AgentDraining("r", new AgentId("a2"), true, "ada", 1_000_000));
    assertEquals(
        "warning a1: agent is lost; last seen at "
            + scenario.state().agent(lost).dataHost()
            + ":"
            + scenario.state().agent(lost).dataPort()
            + "\nwarning a2: takes no new tasks; drained by ada",
        after(1, scenario));
  }

  @Test
  void aJobThatStaysDeployingNamesTheTasksThatItWaitsFor() {
    SeveralJobs cluster = SeveralJobs.withAgents(4).submit(JOB).start("orders", "a1");
    cluster
        .then(cluster.report("orders", 0, TaskPhase.RUNNING, 0))
        .then(cluster.report("orders", 2, TaskPhase.RUNNING, 0));
    Ages later = Ages.first(cluster.state()).at(cluster.state(), 60_000);
    assertEquals(
        "it waits for " + JOB.graph().taskName(1) + " on a1 to load the code and open",
        StateAlarms.of(cluster.state(), later).get(0).why());
  }
}
