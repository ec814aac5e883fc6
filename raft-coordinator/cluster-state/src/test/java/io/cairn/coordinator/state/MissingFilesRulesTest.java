package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Somebody has deleted files from the blob store. */
class MissingFilesRulesTest {
  private static final JobSpec JOB = Samples.pipeline("job", 1);

  private static Event missing(SegmentPath... segments) {
    return new CheckpointEvent.FilesMissing(new JobId(1), List.of(segments));
  }

  private static SegmentPath first(Scenario scenario, long checkpoint) {
    return scenario.checkpoint(checkpoint).segments().all().iterator().next();
  }

  @Test
  void theNextCheckpointUploadsEverythingAgain() {
    Scenario s = Scenario.running(JOB).completed(1, 1);
    SegmentPath lost = first(s, 1);
    s.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    assertEquals(new CheckpointId(1), s.checkpoint(2).base());

    s.then(missing(lost));
    assertEquals(AbortReason.FILES_GONE, s.checkpoint(2).abort());
    assertTrue(s.checkpoint(2).cause().detail().contains(lost + " is gone from the blob store"));
    Walk.checkRoundTrip(s.state());
    s.then(missing(lost));
    assertInstanceOf(Outcome.Ignored.class, s.last(), "it is known");

    s.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    assertEquals(CheckpointId.NONE, s.checkpoint(3).base());
    s.then(Samples.ack(1, 1, 0, 3, List.of(lost)));
    assertInstanceOf(Outcome.Rejected.class, s.last());
    s.allAcked(1, 3).then(Samples.durable(1, 3));
    assertEquals(new CheckpointId(3), s.job().newestCompleted());
    s.then(Samples.request(1, CheckpointKind.PERIODIC, ""));
    assertEquals(new CheckpointId(3), s.checkpoint(4).base(), "that one is whole");
  }

  @Test
  void whatNobodyNeedsIsNotMissedAndWhatIsThereAgainNoMore() {
    Scenario s = Scenario.running(JOB).completed(1, 1);
    s.then(missing(Samples.segment(9, 9, "x")));
    assertEquals(0, s.job().files().missing().size());
    s.then(missing(first(s, 1)));
    assertEquals(1, s.job().files().missing().size());
    s.then(missing());
    assertEquals(0, s.job().files().missing().size());
  }
}
