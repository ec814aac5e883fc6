package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How the leader places several jobs, within one pool and in several. */
class PoolsTest {
  private final Scenario scenario = Scenario.withState(100, "", "");

  /** Submits a job of two slots, and starts it if the leader would. */
  private JobState submit(String name, String pool) {
    JobSpec spec = Scenario.spec(Scenario.policy(0, 5_000)).withName(name).withPool(pool);
    scenario.apply(
        new JobEvent.SubmitJob(name, spec.withGraph(spec.graph().withParallelism(List.of(1, 1)))));
    scenario.start();
    return scenario.state.jobNamed(name);
  }

  private String lack(JobState job) {
    return Slots.lack(scenario.state, job, job.spec().graph());
  }

  private Outcome move(String pool, Map<String, Integer> slots) {
    return scenario.apply(
        new JobEvent.MoveJob(pool + slots, Scenario.JOB, pool, new TreeMap<>(slots), "ada"));
  }

  private void relocate() {
    assertEquals(List.of(CheckpointKind.RELOCATION), scenario.requested());
    long unused = scenario.checkpoint(CheckpointKind.RELOCATION);
    scenario.run();
  }

  @Test
  void aJobWaitsForItsPoolAndSaysWhy() {
    assertEquals(
        "2 slots are needed, 0 are there for it; no agent is in the pool red, only in default;"
            + " start another agent first",
        lack(submit("first", "red")));
    scenario.joinPool("r1", 3, "red");
    scenario.start();
    assertEquals(2, Slots.used(scenario.state).get(new AgentId("r1")));
    assertEquals(
        "2 slots are needed, 1 are there for it in the pool red; first has 2;"
            + " start another agent first",
        lack(submit("second", "red")));
  }

  @Test
  void aRunningJobRelocatesOnlyToAPoolWithRoom() {
    scenario.joinPool("r1", 3, "red");
    scenario.joinPool("b1", 4, "blue");
    assertFalse(move("red", Map.of()).isAccepted());
    assertFalse(move("green", Map.of()).isAccepted());
    assertTrue(move("blue", Map.of()).isAccepted());
    assertEquals(JobStatus.SUBMITTED, submit("late", "blue").status(), "the slots are reserved");
    relocate();
    assertEquals(List.of("b1", "b1", "b1", "b1"), scenario.placement());
    assertEquals(0, scenario.job().counters().restarts());
    scenario.change(Setting.RETAINED, 2);
    long id = scenario.checkpoint(CheckpointKind.MANUAL);
    assertEquals(
        "blue",
        RequestContext.of(scenario.job().existing(new CheckpointId(id))).settings().pool(),
        "for a restore");
  }

  @Test
  void aJobMovesToTheSlotsThatWereAskedFor() {
    scenario.joinPool("a3", 4, "");
    scenario.joinPool("r1", 4, "red");
    assertFalse(move("default", Map.of("a3", 3)).isAccepted());
    assertFalse(move("default", Map.of("r1", 4)).isAccepted());
    assertTrue(move("default", Map.of("a1", 1, "a3", 3)).isAccepted());
    relocate();
    assertEquals(List.of("a1", "a3", "a3", "a3"), scenario.placement().stream().sorted().toList());
  }

  @Test
  void standbysStayInThePool() {
    scenario.joinPool("r1", 8, "red");
    scenario.change(Setting.STANDBY_COPIES, 1);
    assertEquals(
        Set.of(new AgentId("a1"), new AgentId("a2")), scenario.published().copiers().keySet());
  }

  @Test
  void smallJobsFillAllAgentsEvenly() {
    List<String> agents = List.of("r1", "r2", "r3", "r4");
    agents.forEach(id -> scenario.joinPool(id, 16, "red"));
    for (int job = 1; job <= 20; job++) {
      assertEquals(JobStatus.DEPLOYING, submit("job" + job, "red").status());
      List<Integer> used =
          agents.stream()
              .map(id -> Slots.used(scenario.state).getOrDefault(new AgentId(id), 0))
              .sorted()
              .toList();
      assertTrue(used.get(3) - used.get(0) <= 2, used::toString);
    }
  }

  @Test
  void jobsThatAreDueTogetherDoNotChooseTheSameAgents() {
    List<String> agents = List.of("r1", "r2", "r3", "r4");
    agents.forEach(id -> assertEquals(JobStatus.SUBMITTED, submit("for-" + id, "red").status()));
    agents.forEach(id -> scenario.joinPool(id, 16, "red"));
    for (int turn = 0; turn < agents.size(); turn++) {
      scenario.start();
    }
    agents.forEach(id -> assertEquals(2, Slots.used(scenario.state).get(new AgentId(id))));
  }

  @Test
  void aJobThatHasLostAnAgentComesBeforeThoseOfItsPoolThatNeverRan() {
    scenario.joinPool("r1", 2, "red");
    scenario.lose("a1");
    scenario.lose("a2");
    scenario.joinPool("a3", 3, "");
    assertEquals(
        "2 slots are needed, 0 are there for it in the pool default; job waits to run again, and"
            + " comes first; start another agent first",
        lack(submit("late", "")));
    assertEquals(JobStatus.DEPLOYING, submit("apart", "red").status());
    scenario.joinPool("a4", 2, "");
    scenario.start();
    assertEquals(JobStatus.DEPLOYING, scenario.job().status());
    assertEquals(JobStatus.SUBMITTED, scenario.state.jobNamed("late").status());
  }
}
