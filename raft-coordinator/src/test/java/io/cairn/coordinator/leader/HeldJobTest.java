package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A job whose checkpoint the blob store has lost, and an agent with a copy that comes back. */
final class HeldJobTest {

  private static void restoreFails(Scenario s) {
    s.apply(
        new JobEvent.TaskStatusUpdate(
            Scenario.JOB,
            s.job().attemptNumber(),
            1,
            TaskPhase.FAILED,
            s.job().newestCompleted(),
            "a file is lost"));
    assertEquals(JobStatus.HELD, s.job().status());
  }

  @Test
  void anAgentWithACopyBringsAHeldJobBack() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.phase(TaskPhase.STARTED, 0, 1, 2, 3);
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    assertEquals(new CheckpointId(1), s.job().newestCompleted());
    Placement away = s.place("a2");
    List<Placement> before = s.job().attempt().placement();
    Integer[] copies =
        IntStream.range(0, 4)
            .filter(task -> before.get(task).equals(away))
            .boxed()
            .toArray(Integer[]::new);
    assertTrue(copies.length > 0);
    s.apply(new AgentEvent.AgentLost(away.agent(), away.incarnation(), SalvageWait.NONE, false));
    s.elapse(60_000);
    s.start();
    restoreFails(s);
    s.elapse(60_000);
    assertEquals(List.of(), s.proposals(), "it waits");

    s.register("a2", 4);
    assertEquals(List.of(), s.proposals(), "an agent without a copy is no help");
    s.keeps("a2", 1, copies);
    Event again = new JobEvent.RestartJob("copy-job-1-2", Scenario.JOB, "cairn");
    assertEquals(List.of(again), s.proposals());
    s.apply(again);
    s.elapse(60_000);
    s.start();
    assertEquals(JobStatus.DEPLOYING, s.job().status());
    for (int task : copies) {
      assertEquals(s.place("a2"), s.job().attempt().placement().get(task));
    }
    restoreFails(s);
    s.elapse(60_000);
    assertEquals(List.of(), s.proposals(), "its copy was of no use");
  }
}
