package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stop of an agent does not make a job without checkpoints begin again unasked. */
final class StopWithoutCheckpointsTest {
  @ParameterizedTest
  @CsvSource({"0, false, false", "1, false, true", "0, true, true"})
  void itMovesOnlyIfItAllowsRestartsOrAUserHasDrainedTheAgent(
      int restarts, boolean drained, boolean moves) {
    JobSpec spec = Scenario.spec(Scenario.policy(0, 60_000).with(Setting.MAX_RESTARTS, restarts));
    List<OperatorNode> operators = new ArrayList<>(spec.graph().operators());
    operators.set(0, operators.get(0).withBeginsAgain(true));
    Scenario s = Scenario.withAgents(3);
    s.apply(
        new JobEvent.SubmitJob(
            "r1",
            spec.withGraph(
                new JobGraph(operators, spec.graph().edges(), spec.graph().keyGroups()))));
    s.run();
    Placement place = s.place(s.placement().get(0));

    s.apply(new AgentEvent.AgentStopping(place.agent(), place.incarnation()));
    if (drained) {
      s.apply(new AgentEvent.AgentDraining("r2", place.agent(), true, "ada", 0));
    }
    s.elapse(60_000);

    assertEquals(moves ? List.of(CheckpointKind.RELOCATION) : List.of(), s.requested());
  }
}
