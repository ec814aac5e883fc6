package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.v1.Deploy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the tasks of an upgraded job are told to restore. */
class UpgradeDeploymentTest {
  /** The tasks read/0 and write/0. In the old version, count/0 is between them. */
  private static final JobSpec NEW =
      Samples.withJar(Samples.pipeline("job", 1), '2')
          .withGraph(
              new JobGraph(
                  Samples.apart("job", 1).graph().operators(),
                  Samples.apart("job", 1).graph().edges(),
                  128));

  private final Scenario scenario =
      Scenario.running(Samples.pipeline("job", 1))
          .completed(1, 1)
          .then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0))
          .then(Samples.upgrade(1, "up", NEW, "count", "read/offsets"));

  private Deploy start() {
    JobState job = scenario.job();
    scenario.then(
        Samples.start(
            1,
            job.attemptNumber().value(),
            job.newestCompleted().value(),
            job.spec().graph().taskCount(),
            Scenario.PLACE));
    return Deployment.of(new Term(1), scenario.state(), scenario.job())
        .flatMap(all -> all.to(Scenario.PLACE, scenario.state(), scenario.job()))
        .orElseThrow();
  }

  private static void assertInherits(Deploy deploy) {
    assertTrue(deploy.getNewCode());
    assertEquals(List.of("read/offsets"), deploy.getDroppedStatesList());
    assertEquals(1, deploy.getRestores(1).getTask());
    assertEquals(2, deploy.getRestores(1).getFormerTask());
    assertEquals(
        Samples.segment(1, 1, "a1-2").value(), deploy.getRestores(1).getHandle().getSegment());
  }

  @Test
  void theNewVersionGetsTheStateOfItsOperatorsWhateverTheirNumbersWere() {
    assertInherits(start());
  }

  @Test
  void afterARollbackTheOldVersionGetsAllOfItsState() {
    var unused = start();
    scenario.then(Samples.status(1, 2, 0, TaskPhase.FAILED, 0));

    Deploy old = start();

    assertFalse(old.getNewCode());
    assertFalse(old.getTransactionsCommitted());
    assertEquals(List.of(), old.getDroppedStatesList());
    assertEquals(3, old.getRestoresCount());
  }

  @Test
  void aHeldJobThatGoesBackToACheckpointOfTheOldVersionDropsTheSameStateAgain() {
    var unused = start();
    scenario.allRunning(2).completed(2, 2).then(Samples.status(1, 2, 0, TaskPhase.FAILED, 0));
    assertEquals(List.of(), start().getDroppedStatesList(), "its own checkpoint stays whole");

    scenario
        .then(Samples.status(1, 3, 0, TaskPhase.FAILED, 2))
        .then(new JobEvent.RestartJob("back", new JobId(1), "ada", new CheckpointId(1)));
    Deploy back = start();
    assertInherits(back);
    assertTrue(back.getTransactionsCommitted());
  }
}
