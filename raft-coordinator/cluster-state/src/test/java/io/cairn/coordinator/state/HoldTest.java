package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Samples.start;
import static io.cairn.coordinator.state.Samples.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import org.junit.jupiter.api.Test;

/** A checkpoint that cannot be restored, by example; job 1 has three tasks, the last one a sink. */
class HoldTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);
  private static final JobId ONE = new JobId(1);

  /** Checkpoints 1 and 2 are COMPLETED; attempt 2 restores the second. */
  private static Scenario restoring(JobSpec spec) {
    int tasks = spec.graph().taskCount();
    return Scenario.running(spec)
        .completed(1, 1)
        .completed(1, 2)
        .then(status(1, 1, 0, TaskPhase.FAILED, 0))
        .passing(60_000)
        .then(start(1, 1, 2, tasks, Scenario.PLACE));
  }

  private static Scenario held() {
    return restoring(JOB).then(status(1, 2, 1, TaskPhase.FAILED, 2));
  }

  private static JobEvent.RestartJob back(long checkpoint) {
    return new JobEvent.RestartJob("back-" + checkpoint, ONE, "ada", new CheckpointId(checkpoint));
  }

  private static String refusal(Scenario scenario, Outcome.Code code) {
    Outcome.Rejected rejected = (Outcome.Rejected) scenario.last();
    assertEquals(code, rejected.code(), rejected.reason());
    return rejected.reason();
  }

  @Test
  void aDamagedCheckpointHoldsTheJobUntilSomeoneHasRepairedIt() {
    Scenario scenario = held();
    assertEquals(JobStatus.HELD, scenario.job().status());
    assertEquals("count/0 failed: why", scenario.job().reason());
    assertEquals(
        "repair what is damaged, then 'cairn job restart job'; or with '--from 1' from an older"
            + " checkpoint, which commits again what was committed since",
        HoldRules.remedy(scenario.job()));
    scenario.passing(10_000_000).then(start(1, 2, 2, 3, Scenario.PLACE));
    assertTrue(refusal(scenario, Outcome.Code.CONFLICT).contains("until a person decides"));
    Walk.checkRoundTrip(scenario.state());

    scenario.then(new JobEvent.RestartJob("again", ONE, "ada"));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals(0, scenario.job().budget().failuresInRow());
    scenario.then(start(1, 2, 2, 3, Scenario.PLACE)).allRunning(3);
    assertEquals(JobStatus.RUNNING, scenario.job().status());
    assertEquals(new CheckpointId(2), scenario.job().newestCompleted());
  }

  @Test
  void aPersonMayGiveTheNewestUp() {
    Scenario scenario = held().then(back(1));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals("restarted from checkpoint 1 by ada", scenario.job().reason());
    assertEquals(CheckpointStatus.SUBSUMED, scenario.checkpoint(2).status());
    assertEquals(3, scenario.job().files().condemned().size(), "the segments of checkpoint 2");
    scenario.then(start(1, 2, 2, 3, Scenario.PLACE));
    refusal(scenario, Outcome.Code.STALE);
    scenario.then(start(1, 2, 1, 3, Scenario.PLACE)).allRunning(3).completed(3, 3);
    assertEquals(new CheckpointId(3), scenario.job().newestCompleted());
    assertEquals(new CheckpointId(1), scenario.checkpoint(3).base());
    Walk.checkRoundTrip(scenario.state());
  }

  @Test
  void onlyAHeldJobGoesBackAndOnlyToWhatThereIs() {
    Scenario scenario = Scenario.running(JOB).completed(1, 1).completed(1, 2).then(back(1));
    assertEquals(
        "job-1 is RUNNING; only a job that is HELD goes back to an older checkpoint",
        refusal(scenario, Outcome.Code.CONFLICT));
    for (long wrong : new long[] {2, 7}) {
      Scenario held = held().then(back(wrong));
      assertEquals(
          "job-1 has no checkpoint " + wrong + " to go back to; there are [1]",
          refusal(held, Outcome.Code.NOT_FOUND));
      assertEquals(JobStatus.HELD, held.job().status());
    }
  }

  @Test
  void whatAJobBeganFromMayBeDamagedToo() {
    Scenario scenario =
        Scenario.deploying(JOB).then(status(1, 1, 0, TaskPhase.FAILED, 9)).then(back(9));
    assertEquals(JobStatus.HELD, scenario.job().status());
    assertTrue(refusal(scenario, Outcome.Code.NOT_FOUND).endsWith("none older is retained"));
    assertTrue(HoldRules.remedy(scenario.job()).endsWith("no older checkpoint is retained"));
  }

  @Test
  void otherFailuresHoldNothing() {
    Scenario another = restoring(JOB).then(status(1, 2, 0, TaskPhase.FAILED, 1));
    assertEquals(JobStatus.RESTARTING, another.job().status(), "not what is restored");
    Scenario late = restoring(JOB).allRunning(2).then(status(1, 2, 0, TaskPhase.FAILED, 2));
    assertEquals(JobStatus.RESTARTING, late.job().status(), "restored already");
  }

  @Test
  void aJobWithoutSinksGoesBackByItself() {
    Scenario scenario =
        restoring(Samples.sourceOnly("job")).then(status(1, 2, 0, TaskPhase.FAILED, 2));
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals("goes back to checkpoint 1: read/0 failed: why", scenario.job().reason());
    assertEquals(new CheckpointId(1), scenario.job().newestCompleted());
    scenario
        .passing(60_000)
        .then(start(1, 2, 1, 1, Scenario.PLACE))
        .then(status(1, 3, 0, TaskPhase.FAILED, 1));
    assertEquals(JobStatus.HELD, scenario.job().status(), "nothing older is left");
  }

  @Test
  void aHeldJobCanBeCancelled() {
    Scenario scenario = held().then(new JobEvent.StopJob("x", ONE, StopMode.CANCEL));
    assertEquals(JobStatus.CANCELLED, scenario.job().status());
    assertFalse(scenario.checkpoint(2).status().isUnfinished());
  }

  @Test
  void aJobThatHasStoppedWithADamagedSavepointIsNotToldToGoBack() {
    Scenario scenario =
        Scenario.running(JOB)
            .completed(1, 1)
            .then(new JobEvent.StopJob("s", ONE, StopMode.SAVEPOINT, "last", "ada"))
            .then(Samples.request(1, CheckpointKind.FINAL_SAVEPOINT, ""))
            .allAcked(1, 2)
            .then(Samples.durable(1, 2))
            .then(status(1, 1, 0, TaskPhase.FAILED, 0))
            .passing(60_000)
            .then(start(1, 1, 2, 3, Scenario.PLACE))
            .then(status(1, 2, 1, TaskPhase.FAILED, 2));
    assertEquals(JobStatus.HELD, scenario.job().status());
    assertTrue(HoldRules.remedy(scenario.job()).endsWith("submit it from another savepoint"));
    assertTrue(refusal(scenario.then(back(1)), Outcome.Code.CONFLICT).contains("cancel the job"));
  }
}
