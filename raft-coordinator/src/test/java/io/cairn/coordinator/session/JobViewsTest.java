package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What agents are told of unaligned checkpoints. */
class JobViewsTest {
  private static JobState job(Event... last) {
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    List<Event> events = new ArrayList<>();
    events.add(new MemberEvent.Bootstrap("cluster-1"));
    events.add(Samples.register("a1", "nonce", 9));
    events.add(new JobEvent.SubmitJob("submit", Samples.pipeline("job", 1)));
    events.add(Samples.start(1, 0, 0, 3, place));
    for (int task = 0; task < 3; task++) {
      events.add(Samples.status(1, 1, task, TaskPhase.RUNNING, 0));
    }
    events.addAll(List.of(last));
    return StateMachine.apply(ClusterState.empty(), new Batch(1, 1, events))
        .next()
        .job(new JobId(1));
  }

  private static RunningCheckpoint told(JobState job, int level) {
    return JobViews.view(new Term(1), job, level).getRunning(0);
  }

  @Test
  void checkpointsMayBeUnalignedOnceAllProcessesKnowSuchSnapshots() {
    JobState job = job(Samples.request(1, CheckpointKind.MANUAL, "one"));
    assertFalse(told(job, SinceLevel.UNALIGNED_CHECKPOINTS - 1).hasUnalignAfterMillis());
    assertEquals(
        Setting.ALIGNMENT_TIMEOUT_MILLIS.usual(),
        told(job, SinceLevel.UNALIGNED_CHECKPOINTS).getUnalignAfterMillis());
  }

  @Test
  void aSavepointHoldsNoInFlightRecords() {
    JobState job = job(Samples.request(1, CheckpointKind.SAVEPOINT, "one"));
    assertFalse(told(job, FormatLevel.NEWEST).hasUnalignAfterMillis());
  }

  @Test
  void aJobCanSwitchItOff() {
    JobState job =
        job(
            Samples.settings(1, "never", Setting.ALIGNMENT_TIMEOUT_MILLIS, JobSettings.NEVER),
            Samples.request(1, CheckpointKind.MANUAL, "one"));
    assertFalse(told(job, FormatLevel.NEWEST).hasUnalignAfterMillis());
  }
}
