package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.durable;
import static io.cairn.coordinator.state.Samples.request;
import static io.cairn.coordinator.state.Samples.savepoint;
import static io.cairn.coordinator.state.Samples.start;
import static io.cairn.coordinator.state.Samples.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rescaling, by example; job 1 has the operators read, count and write, of one task each. */
class RescaleTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);
  private static final JobId ONE = new JobId(1);

  private static Event rescale(int parallelism, Map<String, Integer> operators, String requestId) {
    return new JobEvent.RescaleJob(requestId, ONE, parallelism, new TreeMap<>(operators), "ada");
  }

  private static Event rescale(int parallelism) {
    return rescale(parallelism, Map.of(), "r" + parallelism);
  }

  private static String refusal(Scenario scenario, Outcome.Code code) {
    Outcome.Rejected rejected = (Outcome.Rejected) scenario.last();
    assertEquals(code, rejected.code(), rejected.reason());
    return rejected.reason();
  }

  /** Waits for its cut, which is requested as checkpoint 2. */
  private static Scenario cutting() {
    return Scenario.running(JOB)
        .completed(1, 1)
        .then(rescale(2))
        .then(request(1, CheckpointKind.RESCALE, ""));
  }

  private static Scenario cut() {
    return cutting().allAcked(1, 2).then(durable(1, 2)).allCommitted();
  }

  private static List<Integer> parallelism(Scenario scenario) {
    return scenario.job().spec().graph().parallelism();
  }

  private static JobSpec fixed(String operator) {
    JobGraph graph = JOB.graph();
    return JOB.withGraph(
        new JobGraph(
            graph.operators().stream()
                .map(
                    node ->
                        new OperatorNode(
                            node.id(), node.kind(), node.parallelism(), node.id().equals(operator)))
                .toList(),
            List.of(
                new Edge("read", "count", Edge.Partitioning.HASH),
                new Edge("count", "write", Edge.Partitioning.FORWARD)),
            graph.keyGroups()));
  }

  @Test
  void anOperatorThatKeepsItsParallelismStaysWhileTheOthersAreRescaled() {
    Scenario scenario =
        Scenario.running(fixed("read"))
            .completed(1, 1)
            .then(rescale(2))
            .then(request(1, CheckpointKind.RESCALE, ""))
            .allAcked(1, 2)
            .then(durable(1, 2))
            .allCommitted();
    assertEquals(List.of(1, 2, 2), parallelism(scenario));
    assertTrue(scenario.job().spec().graph().operators().get(0).fixed());
  }

  @Test
  void whoIsFedByItInstanceByInstanceStaysToo() {
    Scenario scenario = Scenario.running(fixed("count")).completed(1, 1);
    scenario.then(rescale(0, Map.of("write", 2), "x"));
    assertEquals(
        "the job keeps write at parallelism 1, as that of its neighbour",
        refusal(scenario, Outcome.Code.INVALID));
    scenario.then(rescale(0, Map.of("count", 2), "y"));
    assertEquals("the job keeps count at parallelism 1", refusal(scenario, Outcome.Code.INVALID));
  }

  @Test
  void aRunningJobGoesOnFromACutAtTheNewParallelism() {
    Scenario scenario = cutting();
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    assertEquals(new CheckpointId(1), scenario.checkpoint(2).base());
    scenario.allAcked(1, 2).then(durable(1, 2)).allCommitted();
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals(List.of(2, 2, 2), parallelism(scenario));
    assertEquals(0, scenario.job().budget().failuresInRow());
    assertEquals(0, scenario.job().counters().restarts());
    assertEquals(3, scenario.job().graphOf(scenario.checkpoint(2)).taskCount());
    scenario.then(start(1, 1, 2, 6, Scenario.PLACE));
    assertTrue(scenario.last().isAccepted());
    assertTrue(scenario.job().scale().unproven());
    scenario.allRunning(2);
    assertFalse(scenario.job().scale().unproven());
    scenario.completed(2, 3);
    assertEquals(6, scenario.job().graphOf(scenario.checkpoint(3)).taskCount());
    assertEquals(3, scenario.job().graphOf(scenario.checkpoint(1)).taskCount());
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void nothingElseIsCutMeanwhile() {
    assertNothingElseIsCut(
        Scenario.running(JOB).then(rescale(2)).then(request(1, CheckpointKind.RESCALE, "")));
    assertNothingElseIsCut(
        Scenario.running(SinceLevel.PREPARED_RESCALES - 1, JOB).then(rescale(2)));
    Scenario scenario = Scenario.running(JOB).then(request(1, CheckpointKind.RESCALE, ""));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("waits for no change"));
  }

  private static void assertNothingElseIsCut(Scenario scenario) {
    scenario.then(request(1, CheckpointKind.PERIODIC, ""));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("being rescaled"));
    scenario.then(savepoint(1, "a", "s"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("being rescaled"));
    scenario.then(rescale(3));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("being rescaled already"));
    scenario.then(new JobEvent.StopJob("x", ONE, StopMode.SAVEPOINT, "", "ada"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("being rescaled"));
  }

  @Test
  void operatorsAreNamedOrAllMeant() {
    Scenario scenario = Scenario.submitted(JOB).then(rescale(0, Map.of("read", 4), "a"));
    assertEquals(List.of(4, 1, 1), parallelism(scenario));
    scenario = Scenario.submitted(JOB).then(rescale(2, Map.of("read", 4), "b"));
    assertEquals(List.of(4, 2, 2), parallelism(scenario));
    scenario = Scenario.submitted(JOB).then(rescale(2, Map.of("no-such", 4), "c"));
    assertTrue(refusal(scenario, Outcome.Code.INVALID).contains("no operator no-such"));
  }

  @Test
  void whatCannotBeIsRefusedAndNothingChanges() {
    Scenario scenario = Scenario.running(JOB).then(rescale(100));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("200 slots are needed, 80"));
    scenario.then(rescale(0, Map.of("count", 10_000), "wide"));
    refusal(scenario, Outcome.Code.INVALID);
    assertNull(scenario.job().scale().wish());
    scenario.then(rescale(1));
    assertTrue(scenario.last().isAccepted());
    assertNull(scenario.job().scale().wish(), "it has that parallelism");
    scenario.then(new JobEvent.StopJob("x", ONE, StopMode.CANCEL)).then(rescale(2));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("submit it again"));
  }

  @Test
  void aCutThatFailsLeavesTheJobAsItWas() {
    Scenario scenario = cutting().then(status(1, 1, 1, TaskPhase.DECLINED, 2));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals(List.of(1, 1, 1), parallelism(scenario));
    assertNull(scenario.job().scale().wish());
    assertTrue(scenario.job().reason().startsWith("not rescaled: checkpoint 2 was aborted"));
    scenario.then(start(1, 1, 1, 3, Scenario.PLACE)).allRunning(2);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    scenario.then(rescale(3)).then(request(1, CheckpointKind.RESCALE, ""));
    scenario.then(Samples.abortByPerson(1, 3, "p"));
    assertTrue(scenario.job().reason().contains("PERSON"));
  }

  @Test
  void aParallelismWithWhichNoTaskStartsIsTakenBack() {
    Scenario scenario =
        cut().then(start(1, 1, 2, 6, Scenario.PLACE)).then(status(1, 2, 3, TaskPhase.FAILED, 0));
    assertEquals(List.of(1, 1, 1), parallelism(scenario));
    assertTrue(
        scenario.job().reason().startsWith("not rescaled, for with the new parallelism count/1"),
        scenario.job().reason());
    scenario.then(start(1, 2, 2, 3, Scenario.PLACE)).allRunning(3).completed(3, 3);
    assertEquals(3, scenario.job().graphOf(scenario.checkpoint(2)).taskCount());
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void anAttemptThatFailsOnTheWayToTheCutNeedsNone() {
    Scenario scenario = cutting().then(status(1, 1, 1, TaskPhase.FAILED, 0));
    assertEquals(List.of(2, 2, 2), parallelism(scenario));
    assertEquals(new CheckpointId(1), scenario.job().newestCompleted());
    scenario.then(start(1, 1, 1, 6, Scenario.PLACE)).allRunning(2);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
  }

  @Test
  void aCommittingCutSurvivesTheAttempt() throws Exception {
    Scenario scenario = cutting().allAcked(1, 2).then(status(1, 1, 1, TaskPhase.FAILED, 0));
    assertEquals(CheckpointStatus.COMMITTING, scenario.checkpoint(2).status());
    assertEquals(List.of(2, 2, 2), parallelism(scenario));
    byte[] metadata = MetadataCodec.encode(scenario.state(), ONE, new CheckpointId(2));
    assertEquals(3, MetadataCodec.decode(metadata).spec().graph().taskCount());
    scenario.then(durable(1, 2)).then(start(1, 1, 2, 6, Scenario.PLACE));
    assertTrue(scenario.last().isAccepted());
  }

  @Test
  void withTooFewSlotsLeftTheJobGoesOnAsItWas() {
    Scenario scenario =
        Scenario.running(JOB)
            .then(rescale(30))
            .then(
                new AgentEvent.AgentLost(
                    new AgentId("a1"), new Incarnation(1), SalvageWait.NONE, false));
    assertEquals(List.of(1, 1, 1), parallelism(scenario));
    assertTrue(
        scenario.job().reason().contains("not rescaled: 60 slots are needed, 40"),
        scenario.job().reason());
  }

  @Test
  void aJobWhoseInputEndsBeforeTheCutJustEnds() {
    Scenario scenario = Scenario.running(JOB).then(rescale(2)).sourcesEnd(1);
    assertEquals(JobStatus.STOPPING, scenario.job().status());
    assertNull(scenario.job().scale().wish());
    scenario.then(request(1, CheckpointKind.FINAL, ""));
    assertTrue(scenario.last().isAccepted());
  }

  @Test
  void aJobThatDoesNotRunNeedsNoCut() {
    Scenario scenario =
        Scenario.running(JOB)
            .completed(1, 1)
            .then(status(1, 1, 0, TaskPhase.FAILED, 0))
            .then(rescale(2))
            .then(rescale(3));
    refusal(scenario, Outcome.Code.CONFLICT);
    scenario.then(start(1, 1, 1, 6, Scenario.PLACE)).allRunning(2);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    assertEquals(3, scenario.job().graphOf(scenario.checkpoint(1)).taskCount());
  }

  @Test
  void aRestartCountsForNothing() {
    Scenario scenario =
        Scenario.running(JOB)
            .completed(1, 1)
            .then(request(1, CheckpointKind.PERIODIC, ""))
            .then(new JobEvent.RestartJob("again", ONE, "ada"));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals("restarted by ada", scenario.job().reason());
    assertEquals(AbortReason.PERSON, scenario.checkpoint(2).abort());
    assertEquals(0, scenario.job().counters().restarts());
    scenario.then(start(1, 1, 1, 3, Scenario.PLACE)).allRunning(2);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    scenario
        .then(new JobEvent.StopJob("x", ONE, StopMode.CANCEL))
        .then(new JobEvent.RestartJob("b", ONE, "ada"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("submit it again"));
  }
}
