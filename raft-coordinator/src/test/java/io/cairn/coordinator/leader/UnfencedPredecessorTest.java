package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.value.TaskPhase;
import org.junit.jupiter.api.Test;

/** An attempt does not start while its predecessor can write to a sink without fencing. */
final class UnfencedPredecessorTest {
  private static boolean starts(Scenario s) {
    return s.proposals().stream().anyMatch(JobEvent.StartAttempt.class::isInstance);
  }

  private static UnfencedAttempt region(Scenario s, int region) {
    return new UnfencedAttempt(Scenario.JOB.value(), s.job().spec().name(), 1, region);
  }

  private static void failFirstTask(Scenario s) {
    s.apply(
        new JobEvent.TaskStatusUpdate(
            Scenario.JOB, s.job().attemptNumber(), 0, TaskPhase.FAILED, CheckpointId.NONE, "why"));
    s.elapse(60_000);
  }

  @Test
  void aRestartWaitsUntilTheOldSinksAreClosed() {
    Scenario s = Scenario.running();
    failFirstTask(s);
    s.unfenced("a1", region(s, 0));
    assertFalse(starts(s));
    s.unfenced("a1");
    assertTrue(starts(s));
  }

  @Test
  void onlyTheRegionsThatRestartCount() {
    Scenario s = Scenario.withAgents(2);
    s.apply(new JobEvent.SubmitJob("r1", Samples.apart("job", 2)));
    s.start();
    s.phase(TaskPhase.RUNNING, 0, 1, 2, 3);
    failFirstTask(s);
    s.unfenced("a1", region(s, 0), region(s, 1));
    assertFalse(starts(s));
    s.unfenced("a1", region(s, 1));
    assertTrue(starts(s));
  }

  @Test
  void aNewJobWaitsForAnEarlierOneOfItsNameButNotForOthers() {
    Scenario s = Scenario.withAgents(2);
    s.apply(new JobEvent.SubmitJob("r1", Samples.apart("job", 2)));
    s.unfenced("a1", new UnfencedAttempt(99, "job", 4, 0));
    assertFalse(starts(s));
    s.unfenced("a1", new UnfencedAttempt(99, "other", 4, 0));
    assertTrue(starts(s));
  }
}
