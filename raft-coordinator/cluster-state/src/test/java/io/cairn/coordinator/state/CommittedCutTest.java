package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drains and rescales let the sinks commit their cut, and a failed rescale costs no restart. */
class CommittedCutTest {
  private static final JobId ONE = new JobId(1);
  private static final Event OVERDUE = new VersionEvent.ChangeOverdue(ONE);

  /** The changes that move a job without changing its code. */
  enum Move {
    RESCALE,
    RELOCATION
  }

  private static Scenario running(int level) {
    return Scenario.running(level, Samples.pipeline("job", 1));
  }

  private static Scenario cut(Scenario scenario, Move move) {
    return scenario
        .then(
            move == Move.RESCALE
                ? new JobEvent.RescaleJob("r", ONE, 2, new TreeMap<>(), "ada")
                : new AgentEvent.AgentStopping(
                    Scenario.PLACE.agent(), Scenario.PLACE.incarnation()))
        .then(Samples.request(1, CheckpointKind.valueOf(move.name()), ""))
        .allAcked(1, 1)
        .then(Samples.durable(1, 1));
  }

  private static Scenario cut(Move move) {
    return cut(running(RuleLevel.COMMITTED_CUTS), move);
  }

  @ParameterizedTest
  @EnumSource
  void theAttemptEndsWhenTheSinksHaveCommittedAndTakesNoFurtherCheckpoint(Move move) {
    Scenario scenario = cut(move);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    for (CheckpointKind kind : CheckpointKind.values()) {
      assertFalse(scenario.then(Samples.request(1, kind, "r" + kind)).last().isAccepted());
    }
    assertEquals(JobStatus.RESTARTING, scenario.allCommitted().job().status());
  }

  @ParameterizedTest
  @EnumSource
  void aSinkThatCannotCommitDelaysTheChangeForFiveSeconds(Move move) {
    Scenario scenario = cut(move).passing(4_900).then(OVERDUE);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    assertEquals(JobStatus.RESTARTING, scenario.passing(100).then(OVERDUE).job().status());
    assertEquals(0, scenario.job().counters().restarts());
  }

  @Test
  void aSinkOnASickAgentGetsOneSecond() {
    Scenario scenario =
        cut(Move.RELOCATION)
            .then(Samples.register("a2", "n2", 10))
            .then(Samples.register("a3", "n3", 10))
            .then(
                new HealthEvent.AgentExcluded(
                    Scenario.PLACE.agent(), Exclusion.ALL_JOBS, Symptom.DISK, "it is slow"));
    assertTrue(scenario.last().isAccepted());
    assertEquals(JobStatus.RESTARTING, scenario.passing(1_000).then(OVERDUE).job().status());
  }

  @ParameterizedTest
  @EnumSource
  void anOlderFormatLevelDoesNotWait(Move move) {
    Scenario scenario = cut(running(RuleLevel.COMMITTED_CUTS - 1), move);
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
  }

  @Test
  void aJobWithoutRestartsSurvivesARescaleThatCannotStart() {
    Scenario scenario =
        running(RuleLevel.COMMITTED_CUTS).then(Samples.settings(1, "s", Setting.MAX_RESTARTS, 0));
    assertTrue(scenario.last().isAccepted());
    cut(scenario, Move.RESCALE)
        .allCommitted()
        .then(Samples.start(1, 1, 1, 6, Scenario.PLACE))
        .then(Samples.status(1, 2, 3, TaskPhase.FAILED, 0));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals(List.of(1, 1, 1), scenario.job().spec().graph().parallelism());
  }
}
