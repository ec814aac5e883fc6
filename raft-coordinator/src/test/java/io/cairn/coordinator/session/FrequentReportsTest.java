package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FrequentReportsTest {
  private static final CheckpointId THIRD = new CheckpointId(3);

  private final Scenario s = Scenario.frequent();

  @BeforeEach
  void reserve() {
    s.completeFromAcks(2, SnapshotStats.NONE);
  }

  @Test
  void theReportsOfTwoAgentsBeginAndCompleteACheckpointInOneEntry() {
    List<Event> events =
        new ArrayList<>(
            List.of(
                new CheckpointEvent.SinkCommitted(
                    Scenario.JOB, new Attempt(1), 2, new CheckpointId(2)),
                s.storedAcks(3, SnapshotStats.NONE, 0, 2)));
    assertTrue(FrequentReports.canWait(s.state, events));
    events.add(s.storedAcks(3, SnapshotStats.NONE, 1, 3));
    assertFalse(FrequentReports.canWait(s.state, events));

    List<Event> entry =
        new ArrayList<>(FrequentReports.beginnings(s.state, events, AgentTroubles.NONE));
    entry.addAll(events);
    entry.addAll(FrequentReports.completions(s.state, events));
    JobState job =
        StateMachine.apply(s.state, new Batch(25, 25, entry)).next().existing(Scenario.JOB);
    assertEquals(THIRD, job.newestCompleted());
    assertEquals(5, job.existing(THIRD).durationMillis());
    assertEquals(THIRD.next(), job.checkpoints().reserved());
  }

  @Test
  void aFailureOrADeclineDoesNotWait() {
    for (TaskPhase phase : List.of(TaskPhase.DECLINED, TaskPhase.FAILED)) {
      assertFalse(
          FrequentReports.canWait(
              s.state,
              List.of(
                  new JobEvent.TaskStatusUpdate(
                      Scenario.JOB, new Attempt(1), 0, phase, THIRD, "why"))));
    }
  }

  @Test
  void theViewListsTheReservedCheckpointWithItsDelayAndItsMetadata() throws IOException {
    JobView view = JobViews.view(new Term(1), s.job(), 16);
    RunningCheckpoint reserved = JobViews.withTemplates(view, s.state, s.job()).getRunning(0);
    assertEquals(
        List.of(3L, 2L, 20L),
        List.of(
            reserved.getCheckpointId(),
            reserved.getBaseCheckpoint(),
            reserved.getBeginAfterMillis()));
    assertEquals(List.of(2L), reserved.getRetainedList());
    assertEquals(
        THIRD, MetadataCodec.decode(reserved.getMetadataTemplate().toByteArray()).checkpoint());
    assertTrue(view.getRunning(0).getMetadataTemplate().isEmpty());
  }
}
