package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.inspection.TapRequest;
import io.cairn.coordinator.inspection.Taps;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.TaskPhase;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InspectionSessionsTest {
  private static final long SEQUENCE = 1_000_000;

  @Test
  void anAgentOfAnOlderReleaseIsAskedNothingAndTheUserIsTold() throws Exception {
    try (LeaderFixture leader = new LeaderFixture();
        ScriptedAgent agent = new ScriptedAgent("a1", "n1")) {
      agent.join(leader.address());
      agent.heartbeat();
      leader.submit(Scenario.policy(0, 60_000));
      agent.phase(TaskPhase.TASK_PHASE_RUNNING, agent.tasks());
      leader.awaitJob(JobStatus.RUNNING);
      Taps taps = leader.progress.taps();
      TapRequest request =
          new TapRequest(leader.job().id(), "in", OptionalInt.empty(), 10, 60_000, 10);
      assertTrue(taps.open("t", request, leader.replicated.state()));
      KeyLookups lookups = leader.progress.keys();
      assertTrue(lookups.ask(new KeyLookups.Question("r", List.of(), 8, "in", "k")).isPresent());

      AgentHeartbeat old = AgentHeartbeat.newBuilder().setSequence(SEQUENCE).build();
      agent.send(AgentMessage.newBuilder().setHeartbeat(old).build());
      HeartbeatReply reply =
          agent
              .await("the reply", m -> m.getHeartbeatReply().getSequence() == SEQUENCE)
              .getHeartbeatReply();

      assertEquals(0, reply.getTapsCount() + reply.getKeysCount());
      assertEquals(
          "agent a1 samples nothing: its release has no taps; upgrade the agent",
          taps.read(request.job(), "t", 0, leader.replicated.state()).orElseThrow().reason());
      assertTrue(lookups.next(new AgentId("a2")).isPresent(), "a newer agent is asked at once");
    }
  }
}
