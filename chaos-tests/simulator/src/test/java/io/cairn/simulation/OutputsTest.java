package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.setting.JobSettings;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a user's consent to repeated output excuses, and what it does not. */
class OutputsTest {
  private static final long JOB = 1;

  private final World world = new World(1, false);
  private final NameCheck names = new NameCheck(world);
  private final Outputs outputs = new Outputs(world, names);
  private long checkpoint;

  @BeforeEach
  void commitUpTo20() {
    var spec = new Graph(1, 1).spec("job", new JobSettings(1_000, 3_000, 0, 1, 3, 500));
    ClusterState state = ClusterState.empty();
    for (Event event :
        List.<Event>of(new MemberEvent.Bootstrap("c"), new JobEvent.SubmitJob("s", spec))) {
      Step step = StateMachine.apply(state, new Batch(0, 0, List.of(event)));
      names.observe(event, step.outcomes().get(0), state, step.next());
      state = step.next();
    }
    commit(0, 10);
    commit(10, 20);
  }

  @AfterEach
  void forgetViolations() {
    Violation.forget();
  }

  @Test
  void aRepetitionWithoutConsentIsFound() {
    assertThrows(Violation.class, () -> commit(10, 15));
  }

  @Test
  void oneConsentExcusesOneStepBack() {
    outputs.mayGoBack(JOB);
    commit(10, 15);
    commit(15, 30);
    assertEquals(1, world.counts.get(Exemption.REPEATED_OUTPUT.key()));
    assertThrows(Violation.class, () -> commit(15, 40));
  }

  @Test
  void consentExcusesNoGap() {
    outputs.mayGoBack(JOB);
    assertThrows(Violation.class, () -> commit(21, 30));
  }

  @Test
  void aJobThatHasGoneBackMustStillCommitItsEnd() {
    outputs.mayGoBack(JOB);
    commit(10, 25);
    outputs.finished(JOB, 1, List.of(at(25)));
    assertThrows(Violation.class, () -> outputs.finished(JOB, 1, List.of(at(26))));
  }

  private void commit(long from, long to) {
    outputs.committed(JOB, new Position.Output(++checkpoint, 0, 1, at(0), at(from), at(to)));
  }

  private static Position at(long offset) {
    return new Position(offset, offset);
  }
}
