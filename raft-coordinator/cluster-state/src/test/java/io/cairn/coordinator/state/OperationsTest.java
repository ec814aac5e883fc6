package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.Operation.Kind;
import io.cairn.coordinator.state.model.Operation.Status;
import io.cairn.coordinator.state.model.Operations;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each command that takes time gets an outcome, and each reason of a job gets its cause. */
class OperationsTest {
  private static final String JOB = "orders";

  private final SeveralJobs cluster =
      SeveralJobs.withAgents(12, 12).run(Samples.pipeline(JOB, 1), "a1");

  private Operation newest() {
    return cluster.state().operations().all().lastEntry().getValue();
  }

  private Operation now(Operation before) {
    return cluster.state().operations().all().get(before.id());
  }

  private void assertOutcome(Status status, Operation before) {
    assertEquals(status, now(before).status(), now(before).toString());
  }

  private void assertFailed(JobCause.Code code, String text, Operation before) {
    assertOutcome(Status.FAILED, before);
    assertEquals(code, now(before).cause().code());
    assertTrue(now(before).reason().contains(text), now(before).reason());
  }

  private Event savepoint() {
    return new CheckpointEvent.CheckpointRequest(
        cluster.job(JOB).id(), CheckpointKind.SAVEPOINT, "once", false, "", "ada");
  }

  private void declineTheCheckpoint() {
    cluster
        .then(cluster.report(JOB, 0, TaskPhase.DECLINED, cluster.job(JOB).lastCheckpoint().value()))
        .accepted();
  }

  @Test
  void aRepeatedSavepointIsOneOperationWhichNamesItsCheckpoint() {
    Operation asked = cluster.then(savepoint()).state().operations().all().lastEntry().getValue();
    assertEquals(
        asked, cluster.then(savepoint()).state().operations().all().lastEntry().getValue());
    assertEquals(asked.id(), cluster.state().operations().idOf("once"));
    assertOutcome(Status.PENDING, asked);
    cluster.complete(JOB);
    assertOutcome(Status.SUCCEEDED, asked);
    assertEquals(
        List.of(Kind.SAVEPOINT, "ada", 1L), List.of(asked.kind(), asked.who(), asked.checkpoint()));
  }

  @Test
  void aDeclinedSavepointFailsAndNamesTheTask() {
    cluster.then(savepoint());
    declineTheCheckpoint();
    assertFailed(JobCause.Code.CHECKPOINT_ABORTED, "checkpoint 1 was aborted, DECLINED", newest());
    assertEquals(cluster.job(JOB).spec().graph().taskName(0), newest().cause().task());
    assertEquals("a1", newest().cause().agent());
  }

  @Test
  void aStopThatIsTriedAgainShowsItsSetbackUntilItIsCancelled() {
    cluster.askToStop(JOB, "last").begin(JOB, CheckpointKind.FINAL_SAVEPOINT);
    Operation stop = newest();
    declineTheCheckpoint();
    assertOutcome(Status.PENDING, stop);
    assertEquals(JobCause.Code.CHECKPOINT_ABORTED, now(stop).cause().code());
    cluster.cancel(JOB);
    assertFailed(JobCause.Code.USER, "is CANCELLED", stop);
    assertOutcome(Status.SUCCEEDED, newest());
  }

  @Test
  void aStopNamesItsSavepoint() {
    cluster.stop(JOB, "last");
    assertOutcome(Status.SUCCEEDED, newest());
    assertEquals(
        "last",
        cluster.job(JOB).existing(new CheckpointId(newest().checkpoint())).savepoint().name());
  }

  @Test
  void aRestartSucceedsWhenTheNextAttemptRuns() {
    cluster.then(new JobEvent.RestartJob("r", cluster.job(JOB).id(), "ada"));
    assertOutcome(Status.PENDING, newest());
    assertNull(newest().cause());
    cluster.run(JOB, "a1");
    assertOutcome(Status.SUCCEEDED, newest());
  }

  private void switchToParallelism(int parallelism) {
    cluster.rescale(JOB, parallelism).begin(JOB, CheckpointKind.RESCALE).complete(JOB);
    cluster.passing(60_000).then(new VersionEvent.ChangeOverdue(cluster.job(JOB).id()));
    assertEquals(parallelism, cluster.parallelism(JOB));
  }

  @Test
  void aRescaleAfterAFailureIsNotBlamedOnThatFailure() {
    cluster.lose("a1");
    assertEquals(
        new JobCause(JobCause.Code.AGENT_LOST, "a1", ""), cluster.job(JOB).counters().cause());
    long before = cluster.run(JOB, "a2").state().timeline().sequence();
    switchToParallelism(2);
    assertOutcome(Status.PENDING, newest());
    cluster.run(JOB, "a2");
    assertOutcome(Status.SUCCEEDED, newest());
    assertEquals(
        List.of(),
        cluster.state().timeline().entries().tailMap(before, false).values().stream()
            .filter(one -> one.kind() == TimelineEntry.Kind.RESTART)
            .toList());
  }

  @Test
  void aRescaleFailsIfItIsTakenBackOrReplaced() {
    cluster.rescale(JOB, 3);
    Operation replaced = newest();
    switchToParallelism(2);
    assertFailed(JobCause.Code.USER, "replaced", replaced);
    cluster.start(JOB, "a1").fail(JOB);
    assertFailed(JobCause.Code.TASK_FAILED, "not rescaled", newest());
  }

  @Test
  void anUpgradeFailsWithTheReasonOfItsRollback() {
    cluster.upgrade(JOB, Samples.withJar(Samples.pipeline(JOB, 1), '2')).cutForUpgrade(JOB);
    assertOutcome(Status.PENDING, newest());
    cluster.start(JOB, "a1").fail(JOB);
    assertFailed(
        JobCause.Code.TASK_FAILED, cluster.job(JOB).versions().upgrade().reason(), newest());
  }

  @Test
  void aDrainEndsWhenTheAgentHasNoTasks() {
    cluster.drain("a1");
    Operation drain = newest();
    cluster.checkpoint(JOB);
    assertOutcome(Status.PENDING, drain);
    cluster.failByStore(JOB);
    assertEquals(JobCause.Code.STORE_OUTAGE, cluster.job(JOB).counters().cause().code());
    assertOutcome(Status.SUCCEEDED, drain);
  }

  @Test
  void aPendingOperationOutlastsAFloodAndASnapshot() throws IOException {
    cluster.drain("a1");
    Operation drain = newest();
    for (int i = 0; i < Operations.MOST; i++) {
      cluster.drain("a2");
    }
    assertEquals(Operations.MOST, cluster.state().operations().all().size());
    assertOutcome(Status.PENDING, drain);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SnapshotCodec.write(cluster.state(), bytes);
    assertEquals(
        cluster.state().operations(),
        SnapshotCodec.read(new ByteArrayInputStream(bytes.toByteArray())).operations());
  }

  @Test
  void aNewJobSharesNoEntryOfTheTimelineWithAnOlderOneOfItsName() {
    for (int i = 0; i < 5; i++) {
      cluster.fail(JOB).run(JOB, "a1").checkpoint(JOB);
    }
    cluster.cancel(JOB).run(Samples.pipeline(JOB, 1), "a1");
    TimelineEntry start = cluster.state().timeline().entries().lastEntry().getValue();
    assertEquals(List.of(2L, 1L), List.of(start.jobId(), start.count()));
  }
}
