package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.TaskPhase;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a leader tells its agents about libraries, in real sessions. */
@Tag("slow")
final class LibrarySessionsTest {
  private static final List<Library> LIBRARIES =
      List.of(new Library("b".repeat(64), 0, "b.jar"), new Library("a".repeat(64), 0, "a.jar"));

  @Test
  void theStandbyAndEveryOtherAgentLearnTheLibrariesOfARunningJob() throws Exception {
    try (LeaderFixture leader = new LeaderFixture();
        ScriptedAgent owner = new ScriptedAgent("a1", "n1");
        ScriptedAgent standby = new ScriptedAgent("a2", "n2")) {
      leader.replicated.applyAsOther(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
      join(leader, owner);
      JobSettings policy = Scenario.policy(100, 60_000).with(Setting.STANDBY_COPIES, 1);
      leader.replicated.applyAsOther(
          List.of(new JobEvent.SubmitJob("r1", Scenario.spec(policy).withLibraries(LIBRARIES))));
      List<Integer> tasks = owner.tasks();
      owner.phase(TaskPhase.TASK_PHASE_RUNNING, tasks);
      leader.awaitJob(JobStatus.RUNNING);

      for (int i = 0; i < LibraryHints.HEARTBEATS_APART; i++) {
        owner.heartbeat();
      }
      HeartbeatReply reply =
          owner
              .await("the libraries", m -> m.getHeartbeatReply().hasLibraries())
              .getHeartbeatReply();
      assertEquals(LibraryHints.toWire(LIBRARIES), reply.getLibraries().getLibrariesList());

      join(leader, standby);
      Follow first = standby.await("a message Follow", m -> m.hasFollow()).getFollow();
      assertEquals("b.jar", first.getLibraries(0).getName());
      assertEquals("a".repeat(64), first.getLibraries(1).getSha256());
      leader.awaitCheckpoint(1, CheckpointStatus.REQUESTING);
      owner.ack(1, tasks);
      Follow next =
          standby.await("the next", m -> m.getFollow().getCheckpointId() == 1).getFollow();
      assertEquals(0, next.getLibrariesCount(), "they are not repeated at each checkpoint");
    }
  }

  private static void join(LeaderFixture leader, ScriptedAgent agent) throws Exception {
    agent.join(leader.address(), hello -> hello.setFormatLevel(FormatLevel.NEWEST));
    agent.heartbeat();
  }
}
