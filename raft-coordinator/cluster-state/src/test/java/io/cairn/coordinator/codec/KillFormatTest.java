package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The golden log of the evidence against jobs, which format level 14 has added. */
class KillFormatTest {
  private static final Placement PROCESS = new Placement(new AgentId("a1"), new Incarnation(1));
  private static final AgentKill KILL =
      new AgentKill(
          PROCESS,
          AgentKill.Cause.HEAP,
          true,
          "its heap of 256 MiB stayed exhausted",
          List.of(new AgentKill.Suspect(new JobId(1), 1)));

  /** Returns events that write every field of these formats. */
  static List<Event> events() {
    JobSpec spec = Samples.sourceOnly("job");
    return List.of(
        new MemberEvent.Bootstrap("cluster-1"),
        new MemberEvent.FormatRaised(RuleLevel.LOGGED_KILLS),
        Samples.register("a1", "n1", 8),
        new JobEvent.SubmitJob(
            "job",
            spec.withPolicy(spec.policy().with(Setting.CANCELLATION_TIMEOUT_MILLIS, 15_000))),
        Samples.start(1, 0, 0, 1, PROCESS),
        Samples.register("a1", "n2", 8),
        new AgentEvent.AgentKilled(KILL));
  }

  static ClusterState state() {
    return StateMachine.apply(ClusterState.empty(), new Batch(5, 7, events())).next();
  }

  @Test
  void killsAreReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = GoldenFilesTest.throughASnapshot("log-kills.txt");
    assertEquals(state(), state);
    assertEquals(List.of(new AgentKill.Logged(KILL, 5)), state.kills());
    assertEquals(1, state.existing(new JobId(1)).budget().excused());
    assertEquals(
        "is the suspect, as a1 ran out of Java heap: its heap of 256 MiB stayed exhausted",
        state.timeline().entries().lastEntry().getValue().text());
  }
}
