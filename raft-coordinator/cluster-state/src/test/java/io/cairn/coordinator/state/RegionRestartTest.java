package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.start;
import static io.cairn.coordinator.state.Samples.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A failure ends the failover region of the job that it is in: here read/0 and write/0, or the
 * other two.
 */
class RegionRestartTest {
  private static final JobSpec JOB = Samples.apart("job", 2);
  private static final Placement OTHER = new Placement(new AgentId("a2"), new Incarnation(2));

  private static Scenario running(int level) {
    return Scenario.bootstrapped(level)
        .then(new JobEvent.SubmitJob("submit-1", JOB))
        .then(start(1, 0, 0, 4, Scenario.PLACE))
        .allRunning(1)
        .completed(1, 1);
  }

  private static Event startAt(Placement... places) {
    return new JobEvent.StartAttempt(
        new JobId(1), new Attempt(1), new CheckpointId(1), List.of(places));
  }

  private static List<Integer> regions(JobGraph graph) {
    FailoverRegions regions = new FailoverRegions(graph);
    return IntStream.range(0, graph.taskCount()).map(regions::of).boxed().toList();
  }

  @Test
  void tasksThatExchangeRecordsAreOneRegion() {
    assertEquals(List.of(0, 1, 0, 1), regions(JOB.graph()));
    assertEquals(List.of(0, 0, 0, 0, 0, 0), regions(Samples.pipeline("job", 2).graph()));
    JobGraph two =
        new JobGraph(
            List.of(
                OperatorNode.of("a", OperatorNode.Kind.SOURCE, 2),
                OperatorNode.of("b", OperatorNode.Kind.SOURCE, 2),
                OperatorNode.of("x", OperatorNode.Kind.SINK, 2),
                OperatorNode.of("y", OperatorNode.Kind.SINK, 1)),
            List.of(
                new Edge("a", "x", Edge.Partitioning.FORWARD),
                new Edge("b", "y", Edge.Partitioning.REBALANCE)),
            8);
    assertEquals(List.of(0, 1, 2, 2, 0, 1, 2), regions(two));
  }

  @Test
  void whatNoRetryCanCureIsNotTriedAgain() {
    Event incurable =
        new JobEvent.TaskStatusUpdate(
            new JobId(1),
            new Attempt(1),
            2,
            TaskPhase.FAILED,
            CheckpointId.NONE,
            "its state does not fit",
            SalvageWait.NONE,
            true,
            false,
            "",
            false,
            false);
    Scenario isNew =
        Scenario.bootstrapped()
            .then(new JobEvent.SubmitJob("submit-1", JOB))
            .then(start(1, 0, 0, 4, Scenario.PLACE));
    ClusterState before = isNew.state();
    isNew.then(incurable);
    assertEquals(JobStatus.FAILED, isNew.job().status());
    assertEquals("write/0 failed: its state does not fit", isNew.job().reason());
    Walk.checkRoundTrip(isNew.state());
    assertEquals(JobStatus.DEPLOYING, before.job(new JobId(1)).status());

    Scenario older =
        Scenario.submitted(4, JOB).then(Samples.start(1, 0, 0, 4, Scenario.PLACE)).then(incurable);
    assertEquals(JobStatus.RESTARTING, older.job().status(), "some member does not know it");
    Scenario proven = running(FormatLevel.NEWEST).then(incurable);
    assertEquals(JobStatus.RESTARTING, proven.job().status(), "it has worked before");
  }

  @Test
  void aJobWhoseCodeForbidsARestartFailsAtOnce() {
    Event fatal =
        new JobEvent.TaskStatusUpdate(
            new JobId(1),
            new Attempt(1),
            2,
            TaskPhase.FAILED,
            CheckpointId.NONE,
            "no restart",
            SalvageWait.NONE,
            false,
            false,
            "",
            true,
            false);
    assertEquals(JobStatus.FAILED, running(13).then(fatal).job().status());
    assertEquals(JobStatus.RESTARTING, running(12).then(fatal).job().status());
  }

  @Test
  void theOtherRegionGoesOnWithItsOwnAttempt() {
    Scenario s = running(FormatLevel.NEWEST).then(status(1, 1, 0, TaskPhase.FAILED, 0));
    assertEquals(JobStatus.RESTARTING, s.job().status());
    assertEquals(2, s.job().attempt().running());
    assertEquals(1, Slots.used(s.state()).get(new AgentId("a1")), "one chain runs");
    Walk.checkRoundTrip(s.state());

    s.passing(60_000).then(startAt(OTHER, OTHER, OTHER, OTHER));
    assertTrue(((Outcome.Rejected) s.last()).reason().contains("task 1 runs on a1"));
    s.then(startAt(OTHER, Scenario.PLACE, OTHER, Scenario.PLACE));
    assertEquals(JobStatus.DEPLOYING, s.job().status());
    s.then(status(1, 2, 0, TaskPhase.RUNNING, 0)).then(status(1, 2, 2, TaskPhase.RUNNING, 0));
    assertEquals(JobStatus.RUNNING, s.job().status());
    Walk.checkRoundTrip(s.state());

    s.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    for (int task = 0; task < 4; task++) {
      long own = task % 2 == 0 ? 2 : 1;
      s.then(Samples.inlineAck(1, 3 - own, task, 2));
      assertInstanceOf(Outcome.Ignored.class, s.last(), "the attempt of the other region");
      s.then(Samples.ack(1, own, task, 2, List.of(Samples.segment(2, own, "a-" + task))));
      assertTrue(s.last().isAccepted());
    }
    assertEquals(CheckpointStatus.COMMITTING, s.checkpoint(2).status());
    s.then(Samples.durable(1, 2)).then(Samples.committed(1, 1, 3, 2));
    assertTrue(s.last().isAccepted());
  }

  @Test
  void aLostAgentStopsOnlyTheRegionsThatItHosts() {
    Scenario s =
        running(FormatLevel.NEWEST)
            .then(status(1, 1, 0, TaskPhase.FAILED, 0))
            .passing(60_000)
            .then(startAt(OTHER, Scenario.PLACE, OTHER, Scenario.PLACE))
            .then(status(1, 2, 0, TaskPhase.RUNNING, 0))
            .then(status(1, 2, 2, TaskPhase.RUNNING, 0));
    s.then(new AgentEvent.AgentLost(OTHER.agent(), OTHER.incarnation(), SalvageWait.NONE, false));
    assertTrue(s.job().attempt().regions().isDown(0));
    assertFalse(s.job().attempt().regions().isDown(1));

    Placement a1 = Scenario.PLACE;
    s.then(new AgentEvent.AgentLost(a1.agent(), a1.incarnation(), SalvageWait.NONE, false));
    assertFalse(s.job().attempt().isPartlyDown(), "no region is left");
    assertEquals(2, s.job().counters().restarts(), "one failure after the other");
  }

  @Test
  void whatConcernsTheWholeJobEndsAllRegions() {
    Scenario failed = running(FormatLevel.NEWEST).then(status(1, 1, 0, TaskPhase.FAILED, 0));
    assertTrue(failed.job().attempt().isPartlyDown());
    failed.then(new JobEvent.RestartJob("again", new JobId(1), "ada"));
    assertFalse(failed.job().attempt().isPartlyDown());

    Scenario scaled = running(FormatLevel.NEWEST).then(status(1, 1, 0, TaskPhase.FAILED, 0));
    scaled.then(new JobEvent.RescaleJob("wider", new JobId(1), 3, new TreeMap<>(), "ada"));
    assertTrue(scaled.last().isAccepted(), scaled.last().toString());
    assertFalse(scaled.job().attempt().isPartlyDown());
    assertEquals(0, Slots.used(scaled.state()).size());
  }

  @Test
  void untilAllMembersKnowRegionsAFailureEndsTheAttempt() {
    Scenario s = running(4).then(status(1, 1, 0, TaskPhase.FAILED, 0));
    assertFalse(s.job().attempt().isPartlyDown());
    assertEquals(0, Slots.used(s.state()).size());
  }
}
