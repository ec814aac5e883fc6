package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.duties.SalvageDuties;
import io.cairn.coordinator.leader.placement.RestartPause;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a job gives up a checkpoint whose snapshots are on the disk of a lost agent. */
class SalvageDutiesTest {
  /** Returns a job that has lost a1 while all snapshots of its second checkpoint were local. */
  private static SeveralJobs salvaging(SeveralJobs cluster, long millisBetweenCheckpoints) {
    cluster.run(Samples.pipeline("shop", 1), "a1").checkpoint("shop");
    cluster.passing(millisBetweenCheckpoints).begin("shop", CheckpointKind.PERIODIC);
    cluster.eachTask("shop", task -> cluster.report("shop", task, TaskPhase.LOCAL, 2)).lose("a1");
    assertEquals(JobStatus.SALVAGING, cluster.job("shop").status());
    return cluster;
  }

  private static List<Event> aborts(SeveralJobs cluster) {
    return ShortageDutiesTest.proposals(cluster).stream()
        .filter(CheckpointEvent.AbortCheckpoint.class::isInstance)
        .toList();
  }

  @Test
  void aJobWithLittleStateRestartsElsewhereAtOnce() {
    SeveralJobs cluster = salvaging(SeveralJobs.withAgents(2, 2), 10_000);

    cluster.then(aborts(cluster).get(0)).accepted().run("shop", "a2");
  }

  @Test
  void itWaitsIfItCouldNotRunElsewhere() {
    assertEquals(List.of(), aborts(salvaging(SeveralJobs.withAgents(2, 1), 10_000)));
  }

  @Test
  void itWaitsIfItWouldRepeatMuchWork() {
    assertEquals(
        List.of(),
        aborts(salvaging(SeveralJobs.withAgents(2, 2), SalvageDuties.CHEAP_REPLAY_MILLIS)));
  }

  @Test
  void itWaitsIfTheAgentIsBack() {
    assertEquals(List.of(), aborts(salvaging(SeveralJobs.withAgents(2, 2), 10_000).join("a1", 2)));
  }

  @Test
  void itWaitsBelowLevel13() {
    assertEquals(List.of(), aborts(salvaging(SeveralJobs.atLevel(12, 2, 2), 10_000)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itWaitsIfItWouldDownloadMuchState(boolean large) {
    Scenario leader = Scenario.withState(large ? RestartPause.WORTH_WAITING_BYTES : 100, "", "");
    leader.request(CheckpointKind.PERIODIC);
    for (int task = 0; task < 4; task++) {
      leader.apply(Samples.status(1, 1, task, TaskPhase.LOCAL, 2));
    }
    leader.die("a2");
    Placement lost = leader.place("a2");
    leader.apply(
        new AgentEvent.AgentLost(lost.agent(), lost.incarnation(), SalvageWait.OFFERED, false));

    assertEquals(
        !large,
        leader.proposals().stream().anyMatch(CheckpointEvent.AbortCheckpoint.class::isInstance));
  }
}
