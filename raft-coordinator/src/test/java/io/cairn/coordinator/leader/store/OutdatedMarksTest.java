package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedMarksTest {
  private static final String MARK = "jobs/1/given-up/1-1";

  @Test
  void aMarkStaysUntilTheOldestRetainedCheckpointIsNewer() throws IOException {
    InMemoryBlobStore store = new InMemoryBlobStore();
    store.overwrite(MARK, new byte[0]);
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    assertTrue(new NewerCheckpoints(store, () -> s.state).evidence(Scenario.JOB).isPresent());

    s.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB, new CheckpointId(1), AbortReason.PERSON, "", AbortCause.NO_TASK));
    assertTrue(new NewerCheckpoints(store, () -> s.state).evidence(Scenario.JOB).isEmpty());
    assertEquals(List.of(), OutdatedMarks.plan(store, s.state).delete());

    s.request(CheckpointKind.PERIODIC);
    s.ack(2, 0, 1, 2, 3);
    s.complete(2);
    assertEquals(
        List.of(MARK),
        OutdatedMarks.plan(store, s.state).delete().stream().map(OrphanPlan.Orphan::path).toList());
  }
}
