package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A user deletes checkpoints of a job that has completed the checkpoints 1, 2 and 3. */
class CheckpointDeletionTest {
  private static final JobSpec SHOP = Samples.pipeline("shop", 1);
  private static final JobId ONE = new JobId(1);
  private static final long ALL = 0;

  private final SeveralJobs cluster =
      SeveralJobs.withAgents(4)
          .run(SHOP, "a1")
          .set("shop", Setting.RETAINED, 5)
          .checkpoint("shop")
          .checkpoint("shop")
          .checkpoint("shop");
  private int requests;

  private SeveralJobs delete(long checkpoint, boolean force) {
    return cluster.then(
        new CheckpointEvent.CheckpointsDeleted(
            "delete-" + ++requests, ONE, new CheckpointId(checkpoint), force));
  }

  private List<Long> left() {
    return cluster.state().existing(ONE).completed().stream()
        .map(checkpoint -> checkpoint.id().value())
        .toList();
  }

  @Test
  void aJobThatHasNotEndedKeepsItsCheckpoints() {
    delete(1, true).refused("job-1 is RUNNING", "ended job");
    delete(ALL, true).refused("job-1 is RUNNING");

    assertEquals(List.of(1L, 2L, 3L), left());
  }

  @Test
  void theCheckpointsOfAStoppedJobGoAndItsSavepointStays() {
    cluster.stop("shop", "stopped");

    delete(2, false).accepted();
    assertEquals(List.of(1L, 3L, 4L), left());
    delete(2, false).refused("retains no checkpoint 2");
    delete(4, true).refused("cairn savepoint delete job-1 stopped");
    delete(ALL, false).accepted();

    assertEquals(List.of(4L), left());
    assertEquals(3, cluster.state().existing(ONE).discardable().size());
    cluster.submit(SHOP).accepted();
  }

  @Test
  void theOnlyStateOfANameGoesOnlyByForceAndTheNameThenRefusesToContinue() {
    cluster.cancel("shop");

    delete(ALL, false).refused("checkpoint 3 of job-1 is the only state from which shop", "force");
    delete(3, false).refused("--force");
    assertEquals(List.of(1L, 2L, 3L), left());
    delete(1, false).accepted();
    delete(3, true).accepted();

    cluster.submit(SHOP).refused("checkpoint 3 of job-1, which has been deleted", "--older");
    delete(ALL, false).accepted();
    cluster
        .submit(SHOP, RestoreWish.continuing(List.of()).withOlder(true))
        .refused("no older state is left");
  }

  @Test
  void aCheckpointStaysWhileTheNextJobRestoresIt() {
    cluster.cancel("shop").run(SHOP, "a1");

    delete(ALL, true).refused("job-2 restores checkpoint 3 of job-1");
    assertEquals(List.of(1L, 2L, 3L), left());

    cluster.checkpoint("shop");
    delete(ALL, false).accepted();
    assertEquals(List.of(), left());
  }

  @Test
  void aCheckpointStaysWhileAJobThatWasRestoredFromItsFilesReadsThem() {
    int tasks = SHOP.graph().taskCount();
    cluster.cancel("shop").restore(SHOP, SeveralJobs.files("cluster-x", ONE, 3, tasks), false);

    delete(3, true).refused("job-2 restores checkpoint 3 of job-1");

    cluster.run("shop", "a1").checkpoint("shop");
    delete(3, false).accepted();
  }

  @Test
  void aLaterJobWithoutACheckpointStillLeavesTheNameDependent() {
    cluster.cancel("shop").run(SHOP, "a1").cancel("shop");

    delete(ALL, false).refused("only state from which shop can continue");
  }

  @Test
  void aFinishedJobNeedsNoCheckpointAndItsNameStillKnowsThatTheInputHasEnded() {
    cluster.then(new JobEvent.StopJob("drain", ONE, StopMode.DRAIN)).accepted();
    cluster.eachTask("shop", task -> cluster.report("shop", task, TaskPhase.END_OF_INPUT, 0));
    cluster.begin("shop", CheckpointKind.FINAL).complete("shop");
    cluster.eachTask("shop", task -> Samples.committed(1, 1, task, 4));
    assertEquals(JobStatus.FINISHED, cluster.job("shop").status());

    delete(ALL, false).accepted();

    cluster.submit(SHOP).refused("came to the end of its input");
  }

  @Test
  void noHandleOfTheJobStaysInTheReplicatedState() {
    cluster.stop("shop", "stopped").delete(ONE, "stopped");
    assertTrue(hasRows(cluster.job("shop")));

    delete(ALL, false).accepted();

    assertFalse(hasRows(cluster.job("shop")));
    assertEquals(0, cluster.state().history().rows());
  }

  private static boolean hasRows(JobState job) {
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      if (checkpoint.tasks().size() > 0) {
        return true;
      }
    }
    return false;
  }

  @Test
  void aRepeatedRequestGetsItsFirstAnswer() {
    Event request = new CheckpointEvent.CheckpointsDeleted("once", ONE, new CheckpointId(1), false);

    cluster.cancel("shop").then(request).accepted().then(request).accepted();

    assertEquals(List.of(2L, 3L), left());
  }
}
