package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.failure.FailureHistory;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailingJobTest {
  /** The time of all events in {@link SeveralJobs}. */
  private static final long NOW = 1_000_000;

  private final SeveralJobs cluster =
      SeveralJobs.atLevel(13, 4, 4).run(Samples.pipeline("job", 1), "a1");

  private JobState job() {
    return cluster.job("job");
  }

  private void fail(String message, int line) {
    String trace = "java.io.IOException: " + message + "\n\tat x.Job.run(Job.java:" + line + ")";
    Event failed =
        new JobEvent.TaskStatusUpdate(
                job().id(), job().attemptNumber(), 1, TaskPhase.FAILED, CheckpointId.NONE, "")
            .withTexts("IOException: " + message, trace);
    cluster.then(failed).accepted().then(failed);
  }

  private void failAndRecover(String message, int line) {
    fail(message, line);
    cluster.run("job", "a1").checkpoint("job");
  }

  @Test
  void oneFailureIsNoLoop() {
    assertEquals(FailingJob.NO, FailingJob.of(job(), NOW));
    fail("a", 7);
    assertEquals(FailingJob.DOWN, FailingJob.of(job(), NOW));
    cluster.run("job", "a1");
    assertEquals(FailingJob.NO, FailingJob.of(job(), NOW));
  }

  @Test
  void checkpointsDoNotEndALoopButALongRunDoes() {
    failAndRecover("a", 7);
    failAndRecover("b", 8);

    assertEquals(FailingJob.RESTART_LOOP, FailingJob.of(job(), NOW + 29_000));
    assertEquals(FailingJob.NO, FailingJob.of(job(), NOW + 31_000));
    cluster.cancel("job");
    assertEquals(FailingJob.NO, FailingJob.of(job(), NOW));
  }

  @Test
  void failuresThatDifferOnlyInTheirMessageAreOneGroup() {
    failAndRecover("a", 7);
    failAndRecover("b", 8);
    failAndRecover("c", 7);
    cluster.lose("a1");

    assertEquals(
        List.of("1 agent a1 was lost", "2 IOException: c", "1 IOException: b"),
        job().counters().history().groups().stream()
            .map(one -> one.count() + " " + one.reason())
            .toList());
  }

  @Test
  void theHistoryIsBoundedAndIsPartOfASnapshot() throws Exception {
    for (int i = 0; i < 200; i++) {
      failAndRecover("record " + i, i < 100 ? i : 0);
    }
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    SnapshotCodec.write(cluster.state(), snapshot);
    FailureHistory history =
        SnapshotCodec.read(new ByteArrayInputStream(snapshot.toByteArray()))
            .existing(job().id())
            .counters()
            .history();

    assertEquals(job().counters().history(), history);
    assertEquals(FailureHistory.MAX_GROUPS, history.groups().size());
    assertEquals(100, history.groups().get(0).count());
    assertEquals(Failure.MAX_OCCURRENCES, history.groups().get(0).recent().size());
  }
}
