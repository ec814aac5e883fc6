package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A checker that never fails proves nothing: each planted bug must be caught within a few seeds.
 */
class PlantedBugsTest {
  private static final int SEEDS = 10;
  private static final int EVENTS = 2_000;

  private static void assertCaught(Apply broken, String expected) {
    AssertionError caught =
        assertThrows(
            AssertionError.class,
            () -> {
              for (long seed = 1; seed <= SEEDS; seed++) {
                Walk.run(broken, seed, EVENTS, new TransitionLog());
              }
            });
    assertTrue(
        caught.getMessage().contains(expected), "caught by another check: " + caught.getMessage());
  }

  private static Step changed(Step step, ClusterState next) {
    return new Step(next, step.outcomes(), List.of());
  }

  @Test
  void aStrangersAckThatCountsIsCaught() {
    assertCaught(
        (state, batch) -> {
          if (batch.events().get(0) instanceof CheckpointEvent.CheckpointComplete ack) {
            JobState job = state.job(ack.job());
            if (job != null) {
              Event forged =
                  new CheckpointEvent.CheckpointComplete(
                      ack.job(),
                      job.attemptNumber(),
                      ack.task(),
                      ack.checkpoint(),
                      ack.handle(),
                      ack.stats());
              return StateMachine.apply(
                  state, new Batch(batch.elapsedMillis(), batch.wallMillis(), List.of(forged)));
            }
          }
          return StateMachine.apply(state, batch);
        },
        "a stranger's ack");
  }

  @Test
  void aCheckpointIdUsedAgainIsCaught() {
    assertCaught(
        (state, batch) -> {
          ClusterState shrunk = state;
          if (batch.events().get(0) instanceof CheckpointEvent.CheckpointRequest request) {
            JobState job = state.job(request.job());
            if (job != null && job.unfinished().isEmpty() && job.lastCheckpoint().value() > 3) {
              CheckpointId back = new CheckpointId(job.lastCheckpoint().value() - 2);
              shrunk = state.with(Tampered.withIds(job, back, job.newestCompleted()));
            }
          }
          Step step = StateMachine.apply(shrunk, batch);
          return step.outcomes().get(0).isAccepted() ? step : StateMachine.apply(state, batch);
        },
        "ran backwards");
  }

  @Test
  void aDroppedAckIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.SinkCommitted commit) {
            JobState job = step.next().job(commit.job());
            for (CheckpointState open :
                job == null ? List.<CheckpointState>of() : job.unfinished()) {
              if (open.acks() > 0) {
                TaskRows rows =
                    TaskRows.empty()
                        .plus(
                            new TaskProgress(
                                0, SnapshotPhase.STARTED, false, null, SnapshotStats.NONE));
                return changed(
                    step,
                    step.next().with(Tampered.with(job, open, open.status(), rows, open.base())));
              }
            }
          }
          return step;
        },
        "");
  }

  @Test
  void aDecisionWithoutEveryAckIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.CheckpointComplete ack
              && step.outcomes().get(0).isAccepted()) {
            JobState job = step.next().job(ack.job());
            CheckpointState open = job == null ? null : job.checkpoint(ack.checkpoint());
            if (job != null && open != null && open.status() == CheckpointStatus.EXECUTING) {
              return changed(
                  step,
                  step.next()
                      .with(
                          Tampered.with(
                              job, open, CheckpointStatus.COMMITTING, open.tasks(), open.base())));
            }
          }
          return step;
        },
        "is COMMITTING with the acks of");
  }

  @Test
  void aSegmentCondemnedTooEarlyIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.MetadataDurable durable) {
            JobState job = step.next().job(durable.job());
            if (job != null && !job.files().holders().isEmpty()) {
              SegmentPath live = job.files().holders().firstKey();
              SegmentSet doomed = job.files().condemned().plus(live);
              return changed(step, step.next().with(Tampered.withCondemned(job, doomed)));
            }
          }
          return step;
        },
        "");
  }

  @Test
  void aPardonedSegmentIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.CheckpointRequest request) {
            JobState job = step.next().job(request.job());
            if (job != null && job.files().condemned().size() > 0) {
              return changed(step, step.next().with(Tampered.withCondemned(job, SegmentSet.EMPTY)));
            }
          }
          return step;
        },
        "");
  }

  @Test
  void aForgottenHashIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          ClusterState next = step.next();
          return batch.events().get(0) instanceof AgentEvent.AgentLost
              ? changed(
                  step,
                  next.withJobs(
                      new HashedMap<>(
                          next.jobs().entries(),
                          next.jobs().sum() + 1,
                          next.jobs().sumWithoutTexts() + 1)))
              : step;
        },
        "");
  }
}
