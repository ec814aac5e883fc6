package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The golden log of pools and moves, which format level 14 has added. */
class PoolFormatTest {
  private static final JobId JOB = new JobId(1);

  /** Returns events that write every field of these formats. */
  static List<Event> events() {
    return List.of(
        new MemberEvent.Bootstrap("cluster-1"),
        new MemberEvent.FormatRaised(RuleLevel.POOLS),
        register("a1", "red"),
        register("a2", "blue"),
        new JobEvent.SubmitJob("job", Samples.sourceOnly("job").withPool("red")),
        Samples.start(1, 0, 0, 1, new Placement(new AgentId("a1"), new Incarnation(1))),
        new JobEvent.MoveJob("move", JOB, "blue", new TreeMap<>(Map.of("a2", 1)), "ada"));
  }

  private static Event register(String id, String pool) {
    return new AgentEvent.RegisterAgent(
        new AgentId(id), id, "host", 1, 8, SalvageWait.NONE, "", pool);
  }

  static ClusterState state() {
    return StateMachine.apply(ClusterState.empty(), new Batch(5, 7, events())).next();
  }

  @Test
  void poolsAreReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = GoldenFilesTest.throughASnapshot("log-pools.txt");
    assertEquals(state(), state);
    assertEquals("red", state.agent(new AgentId("a1")).pool());
    assertEquals("blue", state.existing(JOB).pool());
    assertEquals(Map.of("a2", 1), state.existing(JOB).attempt().destination());
  }

  @Test
  void onlyANamedPoolNeedsTheLevel() {
    JobSpec spec = Samples.sourceOnly("job");
    assertEquals(
        1, RequiredLevel.of(new JobEvent.SubmitJob("job", spec.withPool("default"))).level());
    assertEquals(
        RuleLevel.POOLS,
        RequiredLevel.of(new JobEvent.SubmitJob("job", spec.withPool("red"))).level());
  }
}
