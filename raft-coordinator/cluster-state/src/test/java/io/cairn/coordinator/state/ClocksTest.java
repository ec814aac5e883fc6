package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClocksTest {
  private static final long YEAR = 365 * 24 * 3_600_000L;

  /** A cluster in which a job fails and restarts while the leader's clock is off. */
  private static final class Run {
    private ClusterState state = ClusterState.empty();
    private long now = 1_800_000_000_000L;

    Run(int level, long offMillis) {
      apply(new MemberEvent.Bootstrap("c"), new MemberEvent.FormatRaised(level));
      apply(Samples.register("a1", "n1", 8));
      apply(new JobEvent.SubmitJob("r", Samples.sourceOnly("job")));
      start();
      now += offMillis;
      report(TaskPhase.FAILED);
      start();
      apply(Samples.register("a2", "n1", 8));
      now -= offMillis;
    }

    void apply(Event... events) {
      now += 5_000;
      state = StateMachine.apply(state, new Batch(5_000, now, List.of(events))).next();
    }

    JobState job() {
      return state.jobNamed("job");
    }

    void start() {
      apply(
          new JobEvent.StartAttempt(
              job().id(), job().attemptNumber(), CheckpointId.NONE, List.of(Scenario.PLACE)));
      report(TaskPhase.RUNNING);
    }

    void report(TaskPhase phase) {
      apply(
          new JobEvent.TaskStatusUpdate(
              job().id(), job().attemptNumber(), 0, phase, CheckpointId.NONE, ""));
    }

    List<Object> dates() {
      return List.of(
          state.wallMillis(),
          job().counters(),
          List.copyOf(state.agents().entries().values()),
          state.timeline());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {YEAR, 600_000, -600_000, -50 * YEAR})
  void aClockThatWasWrongLeavesNoTraceEvenAcrossASnapshot(long offMillis) throws Exception {
    Run right = new Run(RuleLevel.CORRECTED_CLOCKS, 0);
    Run wrong = new Run(RuleLevel.CORRECTED_CLOCKS, offMillis);
    assertNotEquals(right.dates(), wrong.dates());
    Failure.Occurrence failure = wrong.job().counters().history().groups().get(0).last();
    assertEquals(5_000, failure.ranMillis());
    assertEquals(15_000, wrong.state.millisSince(failure.wallMillis(), failure.elapsedMillis()));

    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    SnapshotCodec.write(wrong.state, snapshot);
    wrong.state = SnapshotCodec.read(new ByteArrayInputStream(snapshot.toByteArray()));
    right.apply();
    wrong.apply();
    assertEquals(right.dates(), wrong.dates());
  }

  @Test
  void aSingleJumpChangesNoOlderDate() {
    Run run = new Run(RuleLevel.CORRECTED_CLOCKS, 0);
    List<Object> before = run.dates();
    run.now -= YEAR;
    run.apply();
    assertEquals(run.now, run.state.wallMillis());
    assertEquals(before.subList(1, 4), run.dates().subList(1, 4));
  }

  @Test
  void aClockThatAnOlderLevelHasKeptAheadFollowsOnceTheLevelIsRaised() {
    Run run = new Run(RuleLevel.CORRECTED_CLOCKS - 1, YEAR);
    run.apply(new MemberEvent.FormatRaised(RuleLevel.CORRECTED_CLOCKS));
    assertEquals(run.now + YEAR - 5_000, run.state.wallMillis());
    run.apply();
    assertEquals(run.now, run.state.wallMillis());
  }
}
