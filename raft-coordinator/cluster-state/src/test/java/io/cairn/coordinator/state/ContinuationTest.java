package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.durable;
import static io.cairn.coordinator.state.Samples.request;
import static io.cairn.coordinator.state.Samples.savepoint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Submission by a name that was used before, by example. */
class ContinuationTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);
  private static final JobId ONE = new JobId(1);
  private static final JobId TWO = new JobId(2);

  private static Event again(JobSpec spec, String requestId, String... dropped) {
    return new JobEvent.SubmitJob(requestId, spec, RestoreWish.continuing(List.of(dropped)));
  }

  private static Scenario cancelled() {
    return Scenario.running(JOB)
        .completed(1, 1)
        .completed(1, 2)
        .then(new JobEvent.StopJob("stop", ONE, StopMode.CANCEL));
  }

  private static String refusal(Scenario scenario, Outcome.Code code) {
    Outcome.Rejected rejected = (Outcome.Rejected) scenario.last();
    assertEquals(code, rejected.code(), rejected.reason());
    return rejected.reason();
  }

  private static JobState job(Scenario scenario, long id) {
    return Objects.requireNonNull(scenario.state().job(new JobId(id)));
  }

  @Test
  void itContinuesFromTheNewestCheckpoint() {
    Scenario scenario = cancelled().then(again(JOB, "b"));
    assertEquals(
        new RestoreOrigin(ONE, new CheckpointId(2), new TreeSet<>(), false, true),
        job(scenario, 2).savepoints().origin());
    assertEquals(new CheckpointId(2), job(scenario, 2).lastCheckpoint());
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void atAnotherParallelismToo() {
    Scenario scenario = cancelled().then(again(Samples.pipeline("job", 2), "b"));
    assertTrue(scenario.last().isAccepted());
  }

  @Test
  void aSavepointIsACheckpointToo() {
    Scenario scenario =
        Scenario.running(JOB)
            .completed(1, 1)
            .then(savepoint(1, "last", "s"))
            .allAcked(1, 2)
            .then(durable(1, 2))
            .then(new JobEvent.StopJob("stop", ONE, StopMode.CANCEL))
            .then(again(JOB, "b"));
    assertEquals(
        new RestoreOrigin(ONE, new CheckpointId(2), new TreeSet<>(), false, true),
        job(scenario, 2).savepoints().origin());
  }

  @Test
  void whileTheOldOneRunsItIsRefused() {
    Scenario scenario = Scenario.running(JOB).then(again(JOB, "b"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("has not ended"));
  }

  @Test
  void withoutAnyCheckpointItBeginsEmptyAndWithOneOfBeforeFromThat() {
    Scenario scenario = Scenario.bootstrapped().then(again(JOB, "a"));
    assertTrue(scenario.last().isAccepted());
    assertNull(scenario.job().savepoints().origin());
    scenario =
        cancelled()
            .then(again(JOB, "b"))
            .then(new JobEvent.StopJob("stop-2", TWO, StopMode.CANCEL))
            .then(again(JOB, "c"));
    assertEquals(
        new RestoreOrigin(ONE, new CheckpointId(2), new TreeSet<>(), false, true),
        job(scenario, 3).savepoints().origin());
  }

  @Test
  void itNeverBeginsEmptyBecauseSomebodyDeletedWhatItNeeds() {
    assertTrue(afterDeletion(FormatLevel.NEWEST).contains("which has been deleted"));
    assertTrue(afterDeletion(RuleLevel.NAME_HISTORY - 1).contains("is gone; begin afresh"));
  }

  /** Returns the refusal of a job whose name has lost the savepoint from which it continues. */
  private static String afterDeletion(int level) {
    Scenario scenario =
        Scenario.running(level, JOB)
            .then(savepoint(1, "only", "s"))
            .allAcked(1, 1)
            .then(durable(1, 1))
            .then(new JobEvent.StopJob("stop", ONE, StopMode.CANCEL))
            .then(again(JOB, "b"))
            .then(new CheckpointEvent.SavepointDeleted("d", ONE, "only", "bob"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("restores from"));
    scenario
        .then(new JobEvent.StopJob("stop-2", TWO, StopMode.CANCEL))
        .then(new CheckpointEvent.SavepointDeleted("e", ONE, "only", "bob"))
        .then(again(JOB, "c"));
    return refusal(scenario, Outcome.Code.CONFLICT);
  }

  @Test
  void stateThatTheGraphLacksIsAnErrorUnlessDropped() {
    JobGraph sourceOnly =
        new JobGraph(List.of(OperatorNode.of("read", OperatorNode.Kind.SOURCE, 1)), List.of(), 128);
    JobSpec other = Samples.spec("job", sourceOnly, JOB.policy());
    Scenario scenario = cancelled().then(again(other, "b"));
    assertTrue(
        refusal(scenario, Outcome.Code.INVALID)
            .startsWith("checkpoint 2 of job-1 has state of operator count"));
    scenario.then(again(other, "c", "count", "write"));
    assertTrue(scenario.last().isAccepted(), scenario.last().toString());
    scenario = Scenario.bootstrapped().then(again(JOB, "d", "count"));
    assertTrue(refusal(scenario, Outcome.Code.INVALID).contains("could be dropped"));
  }

  @Test
  void afterTheEndOfTheInputThereIsNothingToContinue() {
    Scenario scenario =
        Scenario.running(JOB)
            .sourcesEnd(1)
            .then(request(1, CheckpointKind.FINAL, ""))
            .allAcked(1, 1)
            .then(durable(1, 1))
            .then(Samples.committed(1, 1, 2, 1));
    assertEquals(JobStatus.FINISHED, scenario.job().status());
    scenario.then(again(JOB, "b"));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("end of its input"));
    scenario.then(new JobEvent.SubmitJob("c", JOB));
    assertTrue(scenario.last().isAccepted());
  }
}
