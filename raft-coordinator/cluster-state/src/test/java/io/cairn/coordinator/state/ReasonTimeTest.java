package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The time of a job's reason tells an old failure from a present one. */
final class ReasonTimeTest {

  private static Scenario runningAgain() {
    return Scenario.running(Samples.pipeline("job", 1))
        .at(2_000_000)
        .then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0))
        .at(3_000_000)
        .then(Samples.start(1, 1, 0, 3, Scenario.PLACE))
        .allRunning(2);
  }

  @Test
  void aJobThatRunsAgainKeepsTheTimeOfItsFailure() {
    JobState job = runningAgain().job();
    assertEquals(JobStatus.RUNNING, job.status());
    assertEquals(2_000_000, job.counters().reasonWallMillis());
  }

  @Test
  void theSameFailureAgainHasANewTime() {
    Scenario s = runningAgain().at(4_000_000).then(Samples.status(1, 2, 0, TaskPhase.FAILED, 0));
    assertEquals(4_000_000, s.job().counters().reasonWallMillis());
  }

  @Test
  void aRescaleDoesNotMakeAnOldFailureLookNew() {
    Scenario s = runningAgain().at(4_000_000);
    s.then(new JobEvent.RescaleJob("r", s.job().id(), 2, new TreeMap<>(), "ada"))
        .then(Samples.request(1, CheckpointKind.RESCALE, ""))
        .allAcked(2, 1)
        .then(Samples.durable(1, 1))
        .allCommitted();
    assertEquals(6, s.job().spec().graph().taskCount());
    assertEquals("read/0 failed: why", s.job().reason());
    assertEquals(2_000_000, s.job().counters().reasonWallMillis());
  }

  @Test
  void aRestartByAPersonHasItsOwnTime() {
    Scenario s = runningAgain().at(4_000_000);
    s.then(new JobEvent.RestartJob("r", s.job().id(), "ada"));
    assertEquals("restarted by ada", s.job().reason());
    assertEquals(4_000_000, s.job().counters().reasonWallMillis());
  }
}
