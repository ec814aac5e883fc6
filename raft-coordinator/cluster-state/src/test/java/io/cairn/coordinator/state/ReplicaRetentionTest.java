package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checkpoints that lack replicas do not replace the last one that has them all. */
class ReplicaRetentionTest {
  private static final JobId JOB = new JobId(1);

  private final Scenario s = Scenario.running(Samples.sourceOnly("job"));

  private void complete(long checkpoint, boolean thinSegment, boolean thinMetadata) {
    CheckpointId id = new CheckpointId(checkpoint);
    s.then(Samples.request(1, CheckpointKind.PERIODIC, ""))
        .then(
            new CheckpointEvent.CheckpointComplete(
                JOB,
                new Attempt(1),
                0,
                id,
                Samples.handle(List.of(Samples.segment(checkpoint, 1, "a1-0"))),
                thinSegment ? SnapshotStats.LACKING_FILE : SnapshotStats.NONE))
        .then(new CheckpointEvent.MetadataDurable(JOB, id, 100, 1, thinMetadata, 0));
  }

  private List<Long> retained() {
    return s.job().retained().stream().map(one -> one.id().value()).toList();
  }

  @Test
  void theLastCheckpointWithAllReplicasStaysUntilANewerOneHasThem() {
    complete(1, false, false);
    complete(2, false, false);
    complete(3, true, false);
    complete(4, false, true);
    complete(5, true, true);
    complete(6, true, false);
    assertEquals(List.of(2L, 5L, 6L), retained());
    assertTrue(s.job().files().isLive(Samples.segment(2, 1, "a1-0")));

    complete(7, false, false);
    assertEquals(List.of(6L, 7L), retained());
  }

  @Test
  void aStoreThatNeverHasAllReplicasKeepsNoMoreThanUsual() {
    for (long checkpoint = 1; checkpoint <= 5; checkpoint++) {
      complete(checkpoint, true, true);
    }
    assertEquals(List.of(4L, 5L), retained());
  }
}
