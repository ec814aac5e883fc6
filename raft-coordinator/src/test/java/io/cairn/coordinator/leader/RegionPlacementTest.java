package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where the tasks go that restart while others of their job go on. */
final class RegionPlacementTest {
  /** read/0 and write/0 are on one agent, the other two on the other. */
  private static Scenario running() {
    Scenario s = Scenario.withAgents(2);
    s.apply(new JobEvent.SubmitJob("r1", Samples.apart("job", 2)));
    s.start();
    s.phase(TaskPhase.RUNNING, 0, 1, 2, 3);
    return s;
  }

  private static List<Placement> placed(Scenario s) {
    return s.job().attempt().placement();
  }

  @Test
  void whoRunsStaysAndTheOthersGoWhereThereIsRoom() {
    Scenario s = running();
    List<Placement> before = placed(s);
    assertEquals(before.get(0), before.get(2));
    assertTrue(!before.get(0).equals(before.get(1)));
    Placement lost = before.get(0);
    s.apply(new AgentEvent.AgentLost(lost.agent(), lost.incarnation(), SalvageWait.NONE, false));
    s.elapse(60_000);
    s.start();
    assertEquals(JobStatus.DEPLOYING, s.job().status());
    Placement other = before.get(1);
    assertEquals(List.of(other, other, other, other), placed(s));
  }

  @Test
  void whoRunsNeedsNoSlotOnAnAgentThatIsDrained() {
    Scenario s = running();
    Placement drained = placed(s).get(1);
    s.apply(new AgentEvent.AgentDraining("d", drained.agent(), true, "ada", 0));
    s.apply(
        new JobEvent.TaskStatusUpdate(
            Scenario.JOB, s.job().attemptNumber(), 0, TaskPhase.FAILED, CheckpointId.NONE, "why"));
    s.elapse(60_000);
    s.start();
    assertEquals(JobStatus.DEPLOYING, s.job().status());
    assertEquals(drained, placed(s).get(1));
  }
}
