package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.plan.Resumption;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the leader does from the death of an agent to the job's first new checkpoint. */
final class TakeoverTest {
  private static final long GIGABYTE = 1L << 30;
  private static final TaskKey OUT_0 = new TaskKey("out", 0, 2);

  private static List<String> declaredLost(Scenario s) {
    return s.proposals().stream()
        .filter(AgentEvent.AgentLost.class::isInstance)
        .map(event -> ((AgentEvent.AgentLost) event).agent().value())
        .toList();
  }

  private static boolean starts(Scenario s) {
    return s.proposals().stream().anyMatch(JobEvent.StartAttempt.class::isInstance);
  }

  @Test
  void anAgentThatIsProvedDeadIsLostBeforeItsLeaseExpires() {
    Scenario s = Scenario.withState(100, "", "", "");
    s.die("a1");
    assertEquals(List.of("a1"), declaredLost(s));
    AgentEvent.AgentLost lost = (AgentEvent.AgentLost) s.proposals().get(0);
    assertEquals(SalvageWait.MIN_MILLIS + Scenario.LEASE, lost.salvage().atLeastMillis());
  }

  @Test
  void ifMostAgentsLookDeadTheLeasesDecide() {
    Scenario s = Scenario.withState(100, "", "", "");
    s.die("a1");
    s.die("a2");
    assertEquals(List.of(), declaredLost(s));
  }

  @Test
  void theFirstRestartAfterALostAgentHasNoDelayButTheSecondHas() {
    Scenario s = Scenario.withState(100, "", "", "");
    s.lose("a1");
    assertTrue(starts(s));
    s.run();
    s.lose("a2");
    s.elapse(1_999);
    assertFalse(starts(s));
    s.elapse(1);
    assertTrue(starts(s));
  }

  @Test
  void aJobThatWouldDownloadMuchWaitsForTheAgentToComeBack() {
    Scenario s = Scenario.withState(GIGABYTE, "", "", "");
    s.lose("a1");
    s.elapse(Scenario.LEASE + 999);
    assertFalse(starts(s));
    s.elapse(1);
    assertTrue(starts(s));
  }

  @Test
  void theWaitEndsWhenTheAgentIsBack() {
    Scenario s = Scenario.withState(GIGABYTE, "", "", "");
    s.lose("a1");
    s.apply(
        new AgentEvent.RegisterAgent(
            new AgentId("a1"), "again", "h", 1, 4, SalvageWait.NONE, "", ""));
    s.copies("a1", Map.of());
    s.start();
    assertEquals(List.of("a1", "a2", "a1", "a2"), s.placement());
  }

  @Test
  void aTaskGoesToItsCopyAtOnceEvenIfThatLoadsTheAgentsUnevenly() {
    Scenario s = Scenario.withState(GIGABYTE, "", "", "", "", "");
    s.copies("a2", Map.of(OUT_0, Scenario.copyOf(1)));
    s.lose("a1");
    s.start();
    assertEquals(List.of("a2", "a2"), s.placement().subList(2, 4));
  }

  @Test
  void aRestartThatAUserRequestsSpreadsTheLoadAgain() {
    Scenario s = Scenario.withState(GIGABYTE, "", "", "");
    s.copies("a2", Map.of(OUT_0, Scenario.copyOf(1)));
    s.lose("a1");
    s.run();
    s.join("a4", 4, "");
    s.join("a5", 4, "");
    s.join("a6", 4, "");
    s.apply(new JobEvent.RestartJob("again", Scenario.JOB, "ada"));
    s.start();
    assertEquals(4, Set.copyOf(s.placement()).size());
  }

  @Test
  void aTakeoverWaitsOnlyForDoubtfulAgentsThatHaveTheJobsState() {
    Scenario s = Scenario.withState(100, "", "", "", "");
    JobCopies unused = s.published();
    s.lose("a1");
    s.silent("a4", Scenario.LEASE - 1);
    assertTrue(starts(s));
    s.silent("a2", Scenario.LEASE - 1);
    assertFalse(starts(s));
  }

  @Test
  void theFirstCheckpointAfterATakeoverFollowsAtOnceAndTheSecondHasTheJitter() {
    Scenario s = Scenario.withState(100, "", "", "");
    s.change(Setting.JITTER_MILLIS, 50_000);
    s.lose("a1");
    s.run();
    assertEquals(List.of(), s.requested());
    s.elapse(Resumption.FIRST_CHECKPOINT_MILLIS);
    assertEquals(List.of(CheckpointKind.PERIODIC), s.requested());
    long unused = s.checkpoint(CheckpointKind.PERIODIC);
    s.elapse(s.job().schedule().notBeforeElapsedMillis() - s.state.elapsedMillis() - 1);
    assertEquals(List.of(), s.requested());
    s.elapse(1);
    assertEquals(List.of(CheckpointKind.PERIODIC), s.requested());
  }

  @Test
  void afterTheFailureOfATaskCheckpointsKeepTheirSchedule() {
    Scenario s = Scenario.withState(100, "", "");
    s.phase(TaskPhase.FAILED, 0);
    assertFalse(starts(s));
    s.elapse(1_000);
    s.run();
    assertEquals(List.of(), s.requested());
    s.elapse(10_000);
    assertEquals(List.of(), s.requested());
  }

  @Test
  void aJobWithStandbysDoesNotWaitToSalvageACheckpoint() {
    for (long standbys = 0; standbys <= 1; standbys++) {
      Scenario s = Scenario.withState(100, "", "", "");
      s.change(Setting.STANDBY_COPIES, standbys);
      s.request(CheckpointKind.PERIODIC);
      s.ack(2, 1, 2, 3);
      s.apply(
          new JobEvent.TaskStatusUpdate(
              Scenario.JOB, s.job().attemptNumber(), 0, TaskPhase.LOCAL, new CheckpointId(2), ""));
      Placement owner = s.place("a1");
      s.apply(
          new AgentEvent.AgentLost(owner.agent(), owner.incarnation(), SalvageWait.OFFERED, false));
      assertEquals(standbys == 0 ? JobStatus.SALVAGING : JobStatus.RESTARTING, s.job().status());
    }
  }

  @Test
  void tasksAreSpreadOverTheZones() {
    Scenario s = Scenario.withAgents(0);
    for (int i = 1; i <= 8; i++) {
      s.join("a" + i, 4, i <= 4 ? "east" : "west");
    }
    s.submit(Scenario.policy(1_000, 5_000));
    s.start();
    assertEquals(List.of("a1", "a5", "a2", "a6"), s.placement());
  }
}
