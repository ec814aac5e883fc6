package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.rules.restores.KeptCuts;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The previous versions of a job, and the return to a cut as format level 13 has it. */
class RollbackTest extends VersionsFixture {
  @Test
  void theCutOutlivesTheRetainedCheckpointsForADay() {
    set(Setting.RETAINED, 1);
    upgrade();
    checkpoints(3);
    assertEquals(List.of(1L, 5L), retained());

    scenario.passing(DAY - 1_000).then(new VersionEvent.CutExpired(JOB));
    assertEquals(List.of(1L, 5L), retained());

    scenario.passing(1_000).then(new VersionEvent.CutExpired(JOB));
    assertEquals(List.of(5L), retained());
    assertEquals(Long.MAX_VALUE, KeptCuts.dueElapsedMillis(scenario.state(), scenario.job()));
    assertTrue(returnTo(1, 1).reason().contains("is not kept"));
    assertTrue(scenario.job().specsInUse().contains(OLD), "the code is still needed");
  }

  @Test
  void aWindowOfZeroReleasesTheCutsAtOnce() {
    upgrade();
    checkpoints(2);

    set(Setting.ROLLBACK_WINDOW_MILLIS, 0);

    assertEquals(List.of(3L, 4L), retained());
  }

  @Test
  void weeklyUpgradesKeepABoundedNumberOfVersionsAndCuts() {
    set(Setting.ROLLBACK_WINDOW_MILLIS, 300 * DAY);
    for (int week = 1; week <= 40; week++) {
      upgrade(Samples.withJar(OLD, (char) ('0' + week % 10)), VersionStep.FORWARD);
      scenario.passing(7 * DAY);
    }

    assertEquals(41, history(1).present());
    assertEquals(VersionHistory.MAX_VERSIONS, history(1).previous().size());
    assertEquals(List.of(71L, 73L, 75L, 77L, 79L, 80L), retained());
  }

  @Test
  void theJobReturnsToTheCodeAndTheStateOfTheCutEvenIfACheckpointIsAboutToComplete() {
    upgrade("count");
    checkpoints(2);
    scenario.then(Samples.request(1, CheckpointKind.PERIODIC, "")).allAcked(2, 5);

    assertEquals(new Outcome.Accepted(1), returnTo(1, 1));
    scenario.then(Samples.durable(1, 5));

    assertEquals(OLD, scenario.job().spec());
    assertEquals(List.of(1L), retained());
    assertEquals(Set.of(), scenario.job().versions().of(new Attempt(1)).dropped());
    assertEquals(1, history(1).returnedTo());
    assertFalse(history(1).version(1).irreversible());
    run();
    assertEquals(new CheckpointId(1), scenario.job().attempt().restoreFrom());
    assertEquals(NEW, scenario.job().specOf(scenario.checkpoint(4)));
  }

  @Test
  void theCutIsStillThereAfterARollbackOnTodaysState() {
    upgrade();
    upgrade(OLD, new VersionStep(1, false));
    checkpoints(3);
    assertEquals(1, history(1).returnedTo());

    assertEquals(new Outcome.Accepted(1), returnTo(1, 1));
    assertEquals(List.of(1L), retained());
  }

  @Test
  void droppedStateAndAFindingOfTheCheckCloseTheWayBackOnTodaysState() {
    upgrade("write");
    assertFalse(history(1).version(1).irreversible(), "a sink can begin again");

    upgrade(Samples.withJar(OLD, '3'), VersionStep.FORWARD, "count/added");
    assertTrue(history(1).version(1).irreversible() && history(1).version(2).irreversible());

    upgrade(Samples.withJar(OLD, '4'), VersionStep.FORWARD);
    upgrade(Samples.withJar(OLD, '3'), new VersionStep(3, false), "count/added-by-4");
    assertFalse(history(1).version(3).irreversible(), "it never had that state");
    assertTrue(history(1).version(4).irreversible());

    upgrade(Samples.withJar(OLD, '6'), new VersionStep(0, true));
    assertTrue(history(1).version(3).irreversible());
  }

  @Test
  void anEndedJobGoesOnAsANewJobWhichKeepsTheCutAsLongAsItNeedsIt() {
    upgrade();
    checkpoints(2);
    cancel();

    assertEquals(new Outcome.Accepted(2), returnTo(1, 1));

    JobState next = scenario.state().existing(new JobId(2));
    assertTrue(next.spec().hasCodeOf(OLD));
    assertEquals(new CheckpointId(1), next.savepoints().origin().savepoint());
    assertEquals(1, history(2).returnedTo());
    scenario.passing(2 * DAY).then(new VersionEvent.CutExpired(JOB));
    assertEquals(List.of(1L, 3L, 4L), retained());
    assertTrue(returnTo(1, 1).reason().contains("job-2 has the name"));
  }

  @Test
  void aJobThatContinuesTheNameCanReturnToTheCutOfTheEarlierJob() {
    upgrade();
    cancel();
    scenario.then(new JobEvent.SubmitJob("again", NEW, RestoreWish.continuing(List.of())));
    assertEquals(history(1), history(2));

    assertEquals(new Outcome.Accepted(3), returnTo(2, 1));

    assertEquals(JobStatus.CANCELLED, scenario.state().existing(new JobId(2)).status());
    assertEquals(JOB, scenario.state().existing(new JobId(3)).savepoints().origin().job());
  }

  @Test
  void otherCodeUnderTheSameNameIsANewVersionUnlessItStartsWithoutState() {
    checkpoints(1);
    cancel();
    scenario.then(new JobEvent.SubmitJob("other", NEW, RestoreWish.continuing(List.of())));
    assertEquals(OLD, history(2).version(1).spec());
    assertEquals(new CheckpointId(1), history(2).version(1).cut());

    scenario.then(new JobEvent.StopJob("end", new JobId(2), StopMode.CANCEL));
    scenario.then(new JobEvent.SubmitJob("fresh", OLD));
    assertEquals(VersionHistory.EMPTY, history(3));
  }

  @Test
  void aReturnIsRefusedWithItsCause() {
    upgrade();
    assertTrue(returnTo(1, 7).reason().contains("no previous version 7"));

    scenario.then(Samples.upgrade(1, "next", Samples.withJar(OLD, '3')));
    assertTrue(returnTo(1, 1).reason().contains("is being upgraded"));

    scenario.then(new CheckpointEvent.FilesMissing(JOB, List.of(Samples.segment(1, 1, "a1-0"))));
    assertTrue(returnTo(1, 1).reason().contains("are missing or damaged"));
    assertEquals(NEW, scenario.job().spec());
  }
}
