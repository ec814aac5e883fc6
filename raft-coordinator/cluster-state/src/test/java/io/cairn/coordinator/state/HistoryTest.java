package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HistoryTest {
  /** Jobs with a task each, of a cluster that has this format level. */
  private static Scenario cluster(int jobs, int level) {
    Scenario scenario = Scenario.bootstrapped(level).then(Samples.register("a3", "n3", jobs));
    Placement place = new Placement(new AgentId("a3"), new Incarnation(3));
    for (int job = 1; job <= jobs; job++) {
      scenario
          .then(new JobEvent.SubmitJob("s" + job, Samples.sourceOnly("job" + job)))
          .then(Samples.start(job, 0, 0, 1, place))
          .then(Samples.status(job, 1, 0, TaskPhase.RUNNING, 0));
    }
    return scenario;
  }

  private static JobState job(Scenario scenario, long job) {
    return scenario.state().existing(new JobId(job));
  }

  /** So many more checkpoints of the job are aborted, and their files deleted. */
  private static void abort(Scenario scenario, long job, int count) {
    for (int i = 0; i < count; i++) {
      long id = job(scenario, job).lastCheckpoint().value() + 1;
      scenario
          .then(Samples.request(job, CheckpointKind.PERIODIC, ""))
          .then(Samples.abort(job, id, AbortReason.PERSON))
          .then(
              new CheckpointEvent.FilesDeleted(
                  new JobId(job), List.of(), List.of(new CheckpointId(id))));
    }
  }

  /** The hash is that of commit 80786f0: what is before the third level gives the same for ever. */
  @Test
  void beforeTheThirdLevelTheOldestOfTheClusterGoFirst() {
    Scenario scenario = cluster(2, 2);
    abort(scenario, 1, 25);
    abort(scenario, 2, 990);
    assertEquals(10, job(scenario, 1).checkpoints().all().size());
    assertEquals(990, job(scenario, 2).checkpoints().all().size());
    assertEquals("7f5cff707b9dbdb8", Long.toHexString(scenario.state().stateHash()));
  }

  @Test
  void eachJobKeepsItsLastOnesWhateverOthersDo() {
    Scenario scenario = cluster(2, 3);
    abort(scenario, 1, 25);
    abort(scenario, 2, 1_500);
    JobState quiet = job(scenario, 1);
    assertEquals(History.EACH_JOB, quiet.checkpoints().all().size());
    assertNull(quiet.checkpoint(new CheckpointId(5)));
    CheckpointState kept = quiet.checkpoint(new CheckpointId(6));
    assertEquals(CheckpointStatus.DISCARDED, kept.status());
    assertEquals(CheckpointStatus.ABORTED, kept.shownStatus());
    assertEquals(AbortReason.PERSON, kept.abort());
    assertEquals(
        History.EACH_JOB + History.MAX_OTHERS, job(scenario, 2).checkpoints().all().size());
    Walk.checkRoundTrip(scenario.state());
  }

  /** So many more checkpoints of the job complete, and the subsumed ones are deleted. */
  private static void complete(Scenario scenario, long job, int count) {
    for (int i = 0; i < count; i++) {
      long id = job(scenario, job).lastCheckpoint().value() + 1;
      scenario
          .then(Samples.request(job, CheckpointKind.PERIODIC, ""))
          .then(Samples.inlineAck(job, 1, 0, id))
          .then(new CheckpointEvent.MetadataDurable(new JobId(job), new CheckpointId(id), 100, 1));
      for (CheckpointState subsumed : job(scenario, job).discardable()) {
        scenario.then(
            new CheckpointEvent.FilesDeleted(new JobId(job), List.of(), List.of(subsumed.id())));
      }
    }
  }

  @Test
  void aFastJobForgetsItsOwnCompletedCheckpointsFirst() {
    Scenario scenario = cluster(2, RuleLevel.FAIR_HISTORY);
    complete(scenario, 1, 300);
    abort(scenario, 2, History.ABORTED_OF_A_JOB + 1);
    complete(scenario, 2, 2_000);
    assertEquals(300, job(scenario, 1).checkpoints().all().size());
    assertEquals(History.MAX_OTHERS, scenario.state().history().others().size());
    JobState fast = job(scenario, 2);
    assertNull(fast.checkpoint(new CheckpointId(1)));
    for (int id = 2; id <= History.ABORTED_OF_A_JOB + 1; id++) {
      assertEquals(AbortReason.PERSON, fast.checkpoint(new CheckpointId(id)).abort());
    }
    assertNull(fast.checkpoint(new CheckpointId(History.ABORTED_OF_A_JOB + 2)));
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void whatIsKeptIsThatOfTheJobsAtEveryMomentAlsoWhenTheLevelRises() {
    walk(StateMachine::apply);
  }

  @Test
  void aJobThatLosesItsHistoryToOthersIsCaught() {
    Apply forgetful =
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          JobState first = step.next().job(new JobId(1));
          boolean ended = !Invariants.same(state.history(), step.next().history());
          boolean planted =
              ended && state.members().format() == 3 && first.checkpoints().all().size() > 30;
          return planted
              ? new Step(
                  step.next().with(first.withCheckpoints(JobCheckpoints.EMPTY)),
                  step.outcomes(),
                  List.of())
              : step;
        };
    assertTrue(
        assertThrows(Invariants.Violation.class, () -> walk(forgetful))
            .getMessage()
            .contains("is gone, and 0 follow"));
  }

  /** Busy and quiet jobs end 3,000 checkpoints; the level rises when a third of them has ended. */
  private static void walk(Apply machine) {
    Random random = new Random(7);
    ClusterState state = cluster(30, 2).state();
    for (int round = 0; round < 3_000; round++) {
      long job = 1L + random.nextInt(1 + random.nextInt(30));
      long id = state.existing(new JobId(job)).lastCheckpoint().value() + 1;
      List<Event> events =
          List.of(
              Samples.request(job, CheckpointKind.PERIODIC, ""),
              random.nextInt(3) == 0
                  ? Samples.abort(job, id, AbortReason.PERSON)
                  : Samples.inlineAck(job, 1, 0, id),
              Samples.durable(job, id),
              round == 1_000 ? new MemberEvent.FormatRaised(3) : new MemberEvent.FormatRaised(2));
      for (Event event : events) {
        ClusterState next = machine.apply(state, new Batch(1, 0, List.of(event))).next();
        HistoryInvariants.check(state, next);
        state = next;
      }
      if (round % 100 == 0) {
        Walk.checkRoundTrip(state); // what is read is derived from the jobs
      }
    }
    assertTrue(state.history().size() > History.MAX_OTHERS + 30 * 10, "nothing was forgotten");
    Walk.checkRoundTrip(state);
  }
}
