package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ReadGrace;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadGraceTest {
  private static List<Action.Delete> deletions(Scenario s) {
    return s.plan().actions().stream()
        .filter(Action.Delete.class::isInstance)
        .map(Action.Delete.class::cast)
        .toList();
  }

  @Test
  void atFiftyCheckpointsASecondEachFileStaysForTheGraceAndNotMuchLonger() {
    Scenario s = Scenario.running(Scenario.policy(20, 5_000));
    Map<Object, Long> condemnedAt = new HashMap<>();
    int deletions = 0;
    for (long now = 0; now < 10_000; now += 20) {
      s.checkpoint(CheckpointKind.PERIODIC);
      for (var subsumed : s.job().discardable()) {
        condemnedAt.putIfAbsent(subsumed.id(), now);
      }
      for (SegmentPath segment : s.job().files().condemned().all()) {
        condemnedAt.putIfAbsent(segment, now);
      }
      for (Action.Delete delete : deletions(s)) {
        deletions++;
        for (List<?> files : List.of(delete.checkpoints(), delete.segments())) {
          for (Object file : files) {
            assertTrue(now - condemnedAt.remove(file) >= ReadGrace.MILLIS, file + " went early");
          }
        }
        s.apply(
            new CheckpointEvent.FilesDeleted(
                Scenario.JOB, delete.segments(), delete.checkpoints()));
      }
      for (long since : condemnedAt.values()) {
        assertTrue(now - since <= 2 * ReadGrace.MILLIS + 100, "a file is still there at " + now);
      }
      s.elapse(20);
    }
    assertTrue(deletions >= 3 && deletions <= 8, deletions + " deletions");
  }

  @Test
  void theMetadataOfAnAbortedCheckpointGoesAtOnce() {
    Scenario s = Scenario.running(Scenario.policy(20, 5_000));
    s.request(CheckpointKind.PERIODIC);
    assertEquals(List.of(), deletions(s));
    CheckpointId first = new CheckpointId(1);
    s.apply(new CheckpointEvent.AbortCheckpoint(Scenario.JOB, first, AbortReason.PERSON, ""));
    assertEquals(List.of(first), deletions(s).get(0).checkpoints());
  }

  @Test
  void aJobWithALongerIntervalHasNoGrace() {
    Scenario s = Scenario.running(Scenario.policy(ReadGrace.LONGEST_INTERVAL_MILLIS + 1, 5_000));
    while (s.job().discardable().isEmpty()) {
      assertEquals(List.of(), deletions(s));
      s.checkpoint(CheckpointKind.PERIODIC);
    }
    assertEquals(List.of(new CheckpointId(1)), deletions(s).get(0).checkpoints());
  }
}
