package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.FollowedSnapshot;
import io.cairn.protocol.v1.JobCopies;
import io.cairn.protocol.v1.TaskPhase;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Standbys and the proof of death, with real sessions and real ports. The lease is a minute. */
@Tag("slow")
final class TakeoverSessionsTest {
  @Test
  void aStandbyIsToldEachCheckpointAndGetsTheTasksWhenTheOwnerDies() throws Exception {
    ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    try (port;
        LeaderFixture leader = atNewestLevel();
        ScriptedAgent owner = new ScriptedAgent("a1", "n1");
        ScriptedAgent standby = new ScriptedAgent("a2", "n2")) {
      join(leader, owner, port.getLocalPort());
      port.setSoTimeout(30_000);
      try (Socket probe = port.accept()) {
        assertEquals(-1, probe.getInputStream().read(), "a probe sends nothing");
      }
      leader.submit(Scenario.policy(100, 60_000).with(Setting.STANDBY_COPIES, 1));
      List<Integer> tasks = owner.tasks();
      owner.phase(TaskPhase.TASK_PHASE_RUNNING, tasks);
      join(leader, standby, 1);
      owner.stateBytes = 1 << 20;
      for (long checkpoint = 1; checkpoint <= 2; checkpoint++) {
        long id = checkpoint;
        leader.awaitCheckpoint(id, CheckpointStatus.REQUESTING);
        owner.ack(id, tasks);
        Follow follow = await(standby, message -> message.getCheckpointId() == id);
        assertEquals("jobs/1", follow.getRoot());
        assertEquals("0".repeat(64), follow.getJarSha256());
        assertEquals(4, follow.getSnapshotsCount());
        for (FollowedSnapshot snapshot : follow.getSnapshotsList()) {
          assertEquals(2, snapshot.getTask().getParallelism());
          assertEquals(1 << 20, snapshot.getHandle().getStateBytes());
        }
      }

      port.close();
      owner.disconnect();
      assertEquals(tasks, standby.tasks());
      assertEquals("agent a1 was lost", leader.job().reason());
      assertEquals(List.of(), leader.faults);
    }
  }

  @Test
  void anAgentWithCopiesOfAnUnknownJobIsToldToDeleteThem() throws Exception {
    try (LeaderFixture leader = atNewestLevel();
        ScriptedAgent agent = new ScriptedAgent("a1", "n1")) {
      join(leader, agent, 1);
      AgentHeartbeat.Builder heartbeat =
          AgentHeartbeat.newBuilder().setSequence(9).addCopies(JobCopies.newBuilder().setJobId(7));
      agent.send(AgentMessage.newBuilder().setHeartbeat(heartbeat).build());
      assertTrue(await(agent, message -> message.getJobId() == 7).getEnded());
    }
  }

  private static LeaderFixture atNewestLevel() throws Exception {
    LeaderFixture leader = new LeaderFixture();
    leader.replicated.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    return leader;
  }

  private static void join(LeaderFixture leader, ScriptedAgent agent, int port) throws Exception {
    agent.join(
        leader.address(),
        hello ->
            hello.setFormatLevel(FormatLevel.NEWEST).setDataHost("127.0.0.1").setDataPort(port));
    agent.heartbeat();
  }

  private static Follow await(ScriptedAgent agent, Predicate<Follow> wanted) {
    return agent
        .await("a message Follow", m -> m.hasFollow() && wanted.test(m.getFollow()))
        .getFollow();
  }
}
