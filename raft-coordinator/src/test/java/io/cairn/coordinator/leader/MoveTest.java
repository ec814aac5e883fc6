package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The job has in/0 and out/0 on a1, and in/1 and out/1 on a2. Each sink has a gigabyte. */
final class MoveTest {
  private static final long GIGABYTE = 1L << 30;
  private static final TaskKey OUT_0 = new TaskKey("out", 0, 2);
  private static final TaskKey OUT_1 = new TaskKey("out", 1, 2);
  private static final AgentId A3 = new AgentId("a3");

  private final Scenario s = Scenario.withState(GIGABYTE, "", "", "");

  private void drain() {
    s.apply(new AgentEvent.AgentDraining("drain", new AgentId("a1"), true, "ada", 5));
  }

  private void rescale() {
    var operators = new TreeMap<>(Map.of("out", 3));
    assertTrue(
        s.apply(new JobEvent.RescaleJob("rescale", Scenario.JOB, 0, operators, "ada"))
            .isAccepted());
  }

  private List<CheckpointKind> requested() {
    JobCopies unused = s.published();
    return s.requested();
  }

  private static TaskCopy lacking(long bytes) {
    return new TaskCopy(CheckpointId.NONE, 0, bytes, "");
  }

  @Test
  void aDrainCopiesFirstAndKeepsCheckpointingMeanwhile() {
    drain();
    assertEquals(List.of(), requested());
    assertTrue(s.published().copiers().get(A3).contains(OUT_0));
    assertEquals(GIGABYTE, s.published().move().missingBytes());
    s.elapse(30_000);
    s.copies("a3", Map.of(OUT_0, lacking(5)));
    assertEquals(List.of(), requested());
    s.elapse(30_000);
    assertEquals(List.of(CheckpointKind.PERIODIC), requested());
  }

  @Test
  void aCopyOfAnOldCheckpointIsBroughtUpToDateBeforeTheMove() {
    drain();
    assertEquals(List.of(), requested());
    s.elapse(Move.RECENT_MILLIS + 1);
    s.copies("a3", Map.of(OUT_0, Scenario.copyOf(1)));
    assertEquals(List.of(CheckpointKind.PERIODIC), requested());
    long fresh = s.checkpoint(CheckpointKind.PERIODIC);
    assertEquals(List.of(), requested());
    s.copies("a3", Map.of(OUT_0, Scenario.copyOf(fresh)));
    assertEquals(List.of(CheckpointKind.RELOCATION), requested());
    long unused = s.checkpoint(CheckpointKind.RELOCATION);
    s.start();
    assertEquals(List.of("a3", "a2"), s.placement().subList(2, 4));
  }

  @Test
  void theRoundsAreLimited() {
    drain();
    long checkpoint = 1;
    for (int round = 1; round < Move.MAX_ROUNDS; round++) {
      s.elapse(Move.RECENT_MILLIS + 1);
      s.copies("a3", Map.of(OUT_0, Scenario.copyOf(checkpoint)));
      assertEquals(List.of(CheckpointKind.PERIODIC), requested());
      checkpoint = s.checkpoint(CheckpointKind.PERIODIC);
    }
    s.elapse(Move.RECENT_MILLIS + 1);
    s.copies("a3", Map.of(OUT_0, Scenario.copyOf(checkpoint)));
    assertEquals(List.of(CheckpointKind.RELOCATION), requested());
  }

  @Test
  void aTargetThatMakesNoProgressDelaysTheMoveButDoesNotPreventIt() {
    s.change(Setting.INTERVAL_MILLIS, 3_600_000);
    drain();
    for (long missing = 900; missing > 0; missing -= 100) {
      s.copies("a3", Map.of(OUT_0, lacking(missing)));
      assertEquals(List.of(), requested());
      s.elapse(Move.STALLED_MILLIS - 1);
    }
    s.copies("a3", Map.of(OUT_0, lacking(200)));
    assertEquals(List.of(), requested());
    s.elapse(1);
    assertEquals(List.of(CheckpointKind.RELOCATION), requested());
  }

  @Test
  void whenTheTargetIsLostAnotherOneIsPrepared() {
    drain();
    assertEquals(Set.of(A3), s.published().move().targets());
    s.lose("a3");
    assertEquals(Set.of(new AgentId("a2")), s.published().move().targets());
  }

  @Test
  void anUndrainEndsTheCopying() {
    drain();
    assertNotNull(s.published().move());
    s.apply(new AgentEvent.AgentDraining("undrain", new AgentId("a1"), false, "ada", 6));
    assertEquals(JobCopies.NONE, s.published());
  }

  @Test
  void aRescaleCopiesTheOldTasksThatEachNewOneNeedsAndUsesTheIdleAgent() {
    rescale();
    assertEquals(List.of(), requested());
    Map<AgentId, Set<TaskKey>> copiers = s.published().copiers();
    assertFalse(copiers.get(A3).isEmpty());
    copiers.forEach(
        (agent, tasks) -> {
          Map<TaskKey, TaskCopy> copies = new HashMap<>();
          tasks.forEach(task -> copies.put(task, Scenario.copyOf(1)));
          s.copies(agent.value(), copies);
        });
    assertEquals(List.of(CheckpointKind.RESCALE), requested());
    long unused = s.checkpoint(CheckpointKind.RESCALE);
    s.start();
    List<String> sinks = s.placement().subList(2, 5);
    assertEquals(Set.of("a1", "a2", "a3"), Set.copyOf(sinks));
    JobGraph before = Scenario.spec(s.job().policy()).graph();
    for (int instance = 0; instance < 3; instance++) {
      String agent = sinks.get(instance);
      for (TaskKey old : new TaskKey("out", instance, 3).builtFrom(before)) {
        boolean ranThere = agent.equals(old.equals(OUT_0) ? "a1" : "a2");
        assertTrue(ranThere || copiers.get(new AgentId(agent)).contains(old), old + " on " + agent);
      }
    }
  }

  @Test
  void aJobTakesCheckpointsUntilItsRescaleCheckpointBegins() {
    rescale();
    Event manual = new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.MANUAL, "");
    assertEquals(2, s.checkpoint(CheckpointKind.PERIODIC));
    s.request(CheckpointKind.RESCALE);
    assertFalse(s.apply(manual).isAccepted());
  }

  @Test
  void aRescaleToThePresentParallelismWithdrawsOneThatIsBeingPrepared() {
    rescale();
    assertNotNull(s.published().move());
    Event back = new JobEvent.RescaleJob("back", Scenario.JOB, 2, new TreeMap<>(), "ada");
    assertTrue(s.apply(back).isAccepted());
    assertNull(s.job().scale().wish());
    assertEquals(JobCopies.NONE, s.published());
  }

  @Test
  void aRescaleCannotBeWithdrawnOnceItsCheckpointHasBegun() {
    rescale();
    s.request(CheckpointKind.RESCALE);
    Event back = new JobEvent.RescaleJob("back", Scenario.JOB, 2, new TreeMap<>(), "ada");
    assertFalse(s.apply(back).isAccepted());
  }

  @Test
  void aJobWithStandbysThatLosesAnAgentTakesOverFirstAndIsRescaledAfterwards() {
    s.change(Setting.STANDBY_COPIES, 1);
    rescale();
    s.lose("a1");
    s.elapse(10_000);
    s.run();
    assertEquals(4, s.placement().size());
    assertNotNull(s.published().move());
    s.lose("a2");
    assertEquals(4, s.job().spec().graph().taskCount(), "five tasks do not fit on the last agent");
    assertNull(s.job().scale().wish());
  }

  @Test
  void aRescaleWhoseSlotsHaveGoneIsCancelledInsteadOfStoppingTheJob() {
    var operators = new TreeMap<>(Map.of("out", 10));
    assertTrue(
        s.apply(new JobEvent.RescaleJob("wide", Scenario.JOB, 0, operators, "ada")).isAccepted());
    s.lose("a3");
    s.elapse(Move.STALLED_MILLIS);
    assertEquals(List.of(CheckpointKind.PERIODIC), requested());
    assertEquals(JobScale.NONE, s.job().scale());
    assertTrue(s.job().reason().startsWith("not rescaled: 12 slots are needed"), s.job().reason());
  }

  @Test
  void aNewTaskIsBuiltFromTheOldTasksWhoseKeyGroupsItGets() {
    JobGraph two = s.job().spec().graph();
    assertEquals(List.of(OUT_0), new TaskKey("out", 0, 3).builtFrom(two));
    assertEquals(List.of(OUT_0, OUT_1), new TaskKey("out", 1, 3).builtFrom(two));
    assertEquals(List.of(OUT_1), new TaskKey("out", 2, 3).builtFrom(two));
    assertEquals(List.of(OUT_0), new TaskKey("out", 1, 4).builtFrom(two));
    assertEquals(List.of(OUT_0, OUT_1), new TaskKey("out", 0, 1).builtFrom(two));
  }
}
