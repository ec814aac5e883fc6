package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class JobPushTest {
  @Test
  void aDeploymentWaitsUntilTheLogIsTrusted() {
    Scenario scenario =
        Scenario.running(Samples.pipeline("job", 1))
            .completed(1, 1)
            .then(Samples.status(1, 1, 0, TaskPhase.FAILED, 0));
    JobState job = scenario.job();
    scenario.then(
        Samples.start(
            1, job.attemptNumber().value(), 1, job.spec().graph().taskCount(), Scenario.PLACE));
    AtomicBoolean trusted = new AtomicBoolean();
    JobViewCache cache = new JobViewCache(trusted::get);
    RecordedConnection agent = new RecordedConnection();
    JobPush push = new JobPush(agent, new Term(1), Scenario.PLACE);

    push.sync(job.id(), scenario.state(), cache);
    push.hosts(Set.of(), scenario.state(), cache);
    assertEquals(List.of(), agent.sent);

    trusted.set(true);
    push.hosts(Set.of(), scenario.state(), cache);
    push.hosts(Set.of(), scenario.state(), cache);
    assertEquals(
        List.of(CoordinatorMessage.MessageCase.DEPLOY, CoordinatorMessage.MessageCase.VIEW),
        agent.sent.stream().map(CoordinatorMessage::getMessageCase).toList());
  }
}
