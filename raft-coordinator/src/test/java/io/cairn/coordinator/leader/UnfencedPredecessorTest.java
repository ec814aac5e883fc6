package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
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
  void aRestartWaitsUntilALostAgentHasPausedTheOldSinks() {
    Scenario s = Scenario.running();
    failFirstTask(s);
    s.cutOff(region(s, 0));
    assertFalse(starts(s));
    s.cutOff();
    assertTrue(starts(s));
  }

  @Test
  void aSilentAgentCountsAsWritingUntilItsPauseOrItsProvenDeath() {
    AtomicLong nanos = new AtomicLong();
    AgentLiveness liveness = new AgentLiveness(nanos::get);
    AgentId agent = new AgentId("a1");
    Incarnation process = new Incarnation(1);
    UnfencedAttempt soon = new UnfencedAttempt(1, "soon", 1, 0, 10_000);
    UnfencedAttempt usual = new UnfencedAttempt(2, "usual", 1, 0);
    liveness.heard(agent, process);
    liveness.recordUnfenced(
        agent, process, List.of(soon, usual, new UnfencedAttempt(3, "never", 1, 0, 0)));
    liveness.disconnected(agent, process);

    nanos.set(TimeUnit.SECONDS.toNanos(11));
    assertEquals(List.of(soon, usual), liveness.unpaused(agent, process));
    nanos.set(TimeUnit.SECONDS.toNanos(13));
    assertEquals(List.of(usual), liveness.unpaused(agent, process));
    liveness.provedDead(agent, process);
    assertEquals(List.of(), liveness.unpaused(agent, process));
  }

  @Test
  void theLogLearnsOnceWhichJobsWriteWithoutFencingOnAnAgent() {
    Scenario s = Scenario.running();
    s.unfenced("a1", region(s, 0));
    Event seen =
        new AgentEvent.UnfencedSinksSeen(
            new AgentId("a1"),
            new Incarnation(1),
            new UnfencedJobs(List.of(s.job().spec().name()), 30_000));
    assertTrue(s.proposals().contains(seen));

    s.apply(seen);
    s.unfenced("a1");
    assertTrue(s.proposals().stream().noneMatch(AgentEvent.UnfencedSinksSeen.class::isInstance));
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
