package io.cairn.coordinator.session;

import static io.cairn.coordinator.state.Samples.start;
import static io.cairn.coordinator.state.Samples.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.Deploy;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What the agents are told of the state that a job's new code begins from. */
class TaskRestoresTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);
  private static final int TASKS = 3;

  /** Job 2 goes on from what job 1 has left, without one of its states. */
  private static Scenario newVersion(int level) {
    Scenario scenario =
        Scenario.running(level, JOB)
            .completed(1, 1)
            .then(new JobEvent.StopJob("stop", new JobId(1), StopMode.CANCEL))
            .then(
                new JobEvent.SubmitJob(
                    "second",
                    JOB,
                    RestoreWish.continuing(level < 6 ? List.of() : List.of("count/sum"))));
    return scenario.then(start(2, 1, 0, TASKS, Scenario.PLACE));
  }

  private static JobState second(Scenario scenario) {
    return Objects.requireNonNull(scenario.state().job(new JobId(2)));
  }

  private static Deploy told(Scenario scenario) {
    JobState job = second(scenario);
    Deploy deploy =
        Deployment.of(new Term(1), scenario.state(), job)
            .flatMap(all -> all.to(Scenario.PLACE, scenario.state(), job))
            .orElseThrow();
    assertEquals(TASKS, deploy.getRestoresCount());
    return deploy;
  }

  private static Event failed(long attempt) {
    return new JobEvent.TaskStatusUpdate(
        new JobId(2),
        new Attempt(attempt),
        1,
        TaskPhase.FAILED,
        CheckpointId.NONE,
        "a state is not declared",
        SalvageWait.NONE,
        true,
        false,
        "",
        false,
        false);
  }

  @Test
  void theFirstAttemptsMustDeclareWhatIsNotDropped() {
    Scenario scenario = newVersion(FormatLevel.NEWEST);
    assertTrue(told(scenario).getNewCode());
    assertEquals(List.of("count/sum"), told(scenario).getDroppedStatesList());
    assertEquals(JobStatus.FAILED, second(scenario.then(failed(2))).status());
  }

  @Test
  void codeThatHasRunIsNeverAskedAgainButDropsTheSame() {
    Scenario scenario = newVersion(FormatLevel.NEWEST);
    for (int task = 0; task < TASKS; task++) {
      scenario.then(status(2, 2, task, TaskPhase.RUNNING, 0));
    }
    scenario.then(status(2, 2, 1, TaskPhase.FAILED, 0)).passing(60_000);
    scenario.then(start(2, 2, 0, TASKS, Scenario.PLACE));
    assertFalse(told(scenario).getNewCode());
    assertEquals(List.of("count/sum"), told(scenario).getDroppedStatesList());
  }

  @Test
  void jobsOfOlderClustersAreNotAsked() {
    Scenario scenario = newVersion(5).then(new MemberEvent.FormatRaised(6));
    assertFalse(told(scenario).getNewCode());
  }
}
