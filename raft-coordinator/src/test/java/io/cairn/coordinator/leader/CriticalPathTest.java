package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.BarrierFlow;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.CheckpointTimings;
import io.cairn.coordinator.state.model.CriticalPath;
import io.cairn.coordinator.state.model.PathStep;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The job is {@code in -> enrich -> out} with two tasks each, and the last two operators are
 * chained.
 */
final class CriticalPathTest {
  private static final int ENRICH_1 = 3;
  private static final int OUT_1 = 5;

  private final Scenario s = Scenario.withAgents(2);
  private final SnapshotStats[] stats = new SnapshotStats[6];
  private long wallMillis;

  CriticalPathTest() {
    JobGraph graph =
        new JobGraph(
            List.of(
                OperatorNode.of("in", OperatorNode.Kind.SOURCE, 2),
                OperatorNode.of("enrich", OperatorNode.Kind.TRANSFORM, 2),
                OperatorNode.of("out", OperatorNode.Kind.SINK, 2)),
            List.of(
                new Edge("in", "enrich", Edge.Partitioning.HASH),
                new Edge("enrich", "out", Edge.Partitioning.FORWARD)),
            128);
    s.apply(
        new JobEvent.SubmitJob(
            "r", Scenario.spec(Scenario.policy(20, 5_000)).withGraph(graph), null));
    s.start();
    s.phase(TaskPhase.RUNNING, 0, 1, 2, 3, 4, 5);
    for (int task = 0; task < stats.length; task++) {
      times(task, 0, 0, 1, 2);
    }
  }

  private void times(int task, long reached, long held, long local, long upload) {
    stats[task] = SnapshotStats.of(0, local, upload, 0, 0, 0, reached, 0, held);
  }

  private CheckpointId acked(int... tasks) {
    Event request =
        new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, "");
    s.state = StateMachine.apply(s.state, new Batch(0, wallMillis, List.of(request))).next();
    CheckpointId id = s.job().lastCheckpoint();
    Attempt attempt = s.job().attemptNumber();
    for (int task : tasks) {
      s.apply(
          new CheckpointEvent.CheckpointComplete(
              Scenario.JOB,
              attempt,
              task,
              id,
              Scenario.handle(id, attempt, "a" + task),
              stats[task]));
    }
    return id;
  }

  private CheckpointId complete(long durationMillis, long commitMillis) {
    CheckpointId id = acked(0, 1, 2, 3, 4, 5);
    s.elapse(durationMillis);
    s.apply(new CheckpointEvent.MetadataDurable(Scenario.JOB, id, 100, 1, false, 4));
    s.apply(
        new CheckpointEvent.SinkCommitted(
            Scenario.JOB, s.job().attemptNumber(), OUT_1, id, commitMillis));
    return id;
  }

  private CriticalPath pathOf(CheckpointId id) {
    return CriticalPath.of(s.job(), s.job().existing(id));
  }

  private static String text(PathStep step) {
    return step.phase()
        + (step.hasTask() ? " " + step.operator() + "/" + step.instance() : "")
        + " "
        + step.millis();
  }

  private List<String> steps(long durationMillis) {
    return pathOf(complete(durationMillis, 7)).steps().stream()
        .map(CriticalPathTest::text)
        .toList();
  }

  @Test
  void aSlowSnapshotIsBlamedAndNotTheChainedTaskThatWaitedForIt() {
    times(ENRICH_1, 0, 0, 1_500, 2);
    times(OUT_1, 1_500, 0, 10, 20);
    assertEquals(
        List.of(
            "LOG 6",
            "LOCAL enrich/1 1500",
            "LOCAL out/1 10",
            "UPLOAD out/1 20",
            "METADATA 4",
            "COMMIT out/1 7"),
        steps(1_540));
    assertEquals(
        ENRICH_1,
        new BarrierFlow(s.job().spec().graph(), s.job().existing(s.job().newestCompleted()))
            .slowestFirst()
            .get(0));
  }

  @Test
  void aSourceThatHeldItsBarrierIsBlamedAndNotTheTasksThatAligned() {
    times(1, 100, 800, 801, 2);
    IntStream.range(2, 6).forEach(task -> times(task, 900, 0, 1, 2));
    times(ENRICH_1, 950, 0, 1, 2);
    times(OUT_1, 950, 0, 5, 5);
    assertEquals(
        List.of(
            "BARRIER in/1 100",
            "LOCAL in/1 800",
            "BARRIER enrich/1 50",
            "LOCAL out/1 5",
            "UPLOAD out/1 5",
            "METADATA 4",
            "COMMIT out/1 7"),
        steps(964));
  }

  @Test
  void anUploadThatWaitedForANeighboursSnapshotIsNotBlamed() {
    times(0, 0, 0, 1, 301);
    times(1, 0, 0, 280, 20);
    assertEquals("LOCAL in/1 280", steps(304).get(0));
  }

  @Test
  void anAbortedCheckpointListsTheTaskThatHungBeforeTheOneThatWaitedForIt() {
    CheckpointId id = acked(0, 1, 2, 4);
    s.elapse(5_000);
    s.proposals().stream()
        .filter(CheckpointEvent.AbortCheckpoint.class::isInstance)
        .forEach(s::apply);

    CheckpointState aborted = s.job().existing(id);

    assertEquals(ENRICH_1, aborted.cause().task());
    assertEquals("BARRIER enrich/1 0", text(pathOf(id).awaited().orElseThrow()));
    assertEquals(
        List.of(ENRICH_1, OUT_1),
        new BarrierFlow(s.job().spec().graph(), aborted).slowestFirst().subList(0, 2));
  }

  @Test
  void slowCheckpointsOutlastAnyNumberOfFastOnesInBoundedSpace() {
    wallMillis = 1_800_000_000_000L;
    CheckpointId slow = complete(1_300, 5);
    wallMillis += 3_600_000;
    CheckpointId slowCommit = complete(10, 900);
    for (int i = 0; i < 5_000; i++) {
      wallMillis += 2_000;
      var unused = complete(10 + i % 7, 5);
    }

    CheckpointTimings timings = s.job().timings();

    assertEquals(1_305, timings.digestOf(slow).orElseThrow().totalMillis());
    assertEquals(
        "COMMIT out/1 900",
        text(
            CriticalPath.longest(timings.digestOf(slowCommit).orElseThrow().path()).orElseThrow()));
    assertTrue(
        timings.slowest().size() >= 30 && timings.slowest().size() <= 66,
        timings.slowest().size() + " are kept");
    wallMillis += 86_400_000;
    CheckpointId nextDay = complete(10, 5);
    assertEquals(
        List.of(nextDay), s.job().timings().slowest().stream().map(CheckpointDigest::id).toList());
  }
}
