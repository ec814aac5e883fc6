package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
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

/** The golden log of exclusions and evictions, which format level 14 has added. */
class ExclusionFormatTest {
  private static final String FILE = "log-exclusions.txt";
  private static final AgentId SICK = new AgentId("a1");

  /** Returns events that write every field of these formats. */
  static List<Event> events() {
    JobSpec spec = Samples.sourceOnly("job");
    return List.of(
        new MemberEvent.Bootstrap("cluster-1"),
        new MemberEvent.FormatRaised(RuleLevel.EXCLUSIONS),
        Samples.register("a1", "n1", 8),
        Samples.register("a2", "n2", 8),
        new JobEvent.SubmitJob(
            "job", spec.withPolicy(spec.policy().with(Setting.RESTART_STUCK_TASKS, 1))),
        Samples.start(1, 0, 0, 1, new Placement(SICK, new Incarnation(1))),
        new HealthEvent.AgentExcluded(SICK, 0, Symptom.DISK, "its disk fails"),
        new HealthEvent.TasksEvicted(new JobId(1), new Attempt(1), SICK, "agent a1 is sick"),
        new HealthEvent.AgentReadmitted("lift", SICK, "ada"),
        new HealthEvent.AgentExcluded(SICK, 1, Symptom.FAILURES, "it failed"),
        new HealthEvent.ExclusionServed(SICK, 1),
        new HealthEvent.AgentExcluded(SICK, 1, Symptom.SNAPSHOTS, "they are missing"));
  }

  static ClusterState state() {
    return StateMachine.apply(ClusterState.empty(), new Batch(5, 7, events())).next();
  }

  @Test
  void exclusionsAreReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = GoldenFilesTest.throughASnapshot(FILE);

    assertEquals(state(), state);
    assertEquals(
        List.of(
            new Exclusion(0, Symptom.DISK, "its disk fails", 0, Exclusion.Status.LIFTED, 5, 7),
            new Exclusion(
                1, Symptom.SNAPSHOTS, "they are missing", 1, Exclusion.Status.ACTIVE, 5, 7)),
        state.agent(SICK).exclusions());
    assertEquals(1, state.existing(new JobId(1)).budget().excused());
  }
}
