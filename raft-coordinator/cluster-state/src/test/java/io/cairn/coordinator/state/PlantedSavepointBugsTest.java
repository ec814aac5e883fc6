package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Cleanup;
import io.cairn.coordinator.protocol.Decision;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.failure.RestartBudget;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.rules.ProtocolSteps;
import java.util.List;
import org.junit.jupiter.api.Test;

/** As {@link PlantedBugsTest}, for the rules about savepoints. */
class PlantedSavepointBugsTest {
  private static final int SEEDS = 20;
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

  /** The change of a job, once a SAVEPOINT of it completes. */
  private interface Change {
    JobState of(JobState job, CheckpointState savepoint);
  }

  private static Apply whenCompleted(Change change) {
    return (state, batch) -> {
      Step step = StateMachine.apply(state, batch);
      if (batch.events().get(0) instanceof CheckpointEvent.MetadataDurable durable
          && step.outcomes().get(0).isAccepted()) {
        JobState job = step.next().existing(durable.job());
        CheckpointState done = job.checkpoint(durable.checkpoint());
        if (done != null && done.kind() == CheckpointKind.SAVEPOINT) {
          return new Step(step.next().with(change.of(job, done)), step.outcomes(), List.of());
        }
      }
      return step;
    };
  }

  @Test
  void aSavepointOfARunningJobThatBecomesItsRestorePointIsCaught() {
    assertCaught(
        whenCompleted(
            (job, savepoint) -> Tampered.withIds(job, job.lastCheckpoint(), savepoint.id())),
        "invariant 4: the restore point is");
  }

  @Test
  void aSavepointThatForgivesFailedAttemptsIsCaught() {
    assertCaught(
        whenCompleted(
            (job, savepoint) ->
                job.withBudget(new RestartBudget(0, job.budget().notBeforeElapsedMillis() + 1))),
        "a savepoint is progress");
  }

  @Test
  void aSavepointThatRetentionTakesIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.MetadataDurable durable
              && step.outcomes().get(0).isAccepted()) {
            JobState job = step.next().existing(durable.job());
            for (CheckpointState kept : job.completed()) {
              if (kept.kind() == CheckpointKind.SAVEPOINT
                  && !kept.id().equals(durable.checkpoint())) {

                return new Step(
                    ProtocolSteps.apply(
                        step.next(), job.id(), new Cleanup.Delete(kept.id(), "", true)),
                    step.outcomes(),
                    List.of());
              }
            }
          }
          return step;
        },
        "a savepoint was given up without a person");
  }

  @Test
  void aSavepointThatGivesWayToACheckpointIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.MetadataDurable durable
              && step.outcomes().get(0).isAccepted()) {
            for (CheckpointState open : step.next().existing(durable.job()).unfinished()) {
              if (open.kind() == CheckpointKind.SAVEPOINT) {
                AbortCause cause = AbortCause.of(AbortReason.NEWER_COMPLETION, "");
                return new Step(
                    ProtocolSteps.apply(
                        step.next(), durable.job(), new Decision.Abort(open.id(), cause)),
                    step.outcomes(),
                    List.of());
              }
            }
          }
          return step;
        },
        "a savepoint");
  }

  @Test
  void aSavepointDeletedWhileAJobRestoresFromItIsCaught() {
    assertCaught(
        (state, batch) -> {
          if (batch.events().get(0) instanceof CheckpointEvent.SavepointDeleted) {
            ClusterState blind = state;
            for (JobState job : state.jobs().values()) {
              blind = blind.with(job.withSavepoints(JobSavepoints.NONE));
            }
            Step step = StateMachine.apply(blind, batch);
            ClusterState seeing = step.next();
            for (JobState job : state.jobs().values()) {
              seeing = seeing.with(seeing.existing(job.id()).withSavepoints(job.savepoints()));
            }
            return new Step(seeing, step.outcomes(), List.of());
          }
          return StateMachine.apply(state, batch);
        },
        "restores from a cut that is gone");
  }

  /** A checkpoint that builds on a savepoint breaks when a person deletes that. */
  @Test
  void aSavepointAsABaseIsCaught() {
    assertCaught(
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (batch.events().get(0) instanceof CheckpointEvent.CheckpointRequest request
              && step.outcomes().get(0).isAccepted()) {
            JobState job = state.existing(request.job());
            CheckpointState made = step.next().existing(job.id()).checkpoint(made(step));
            for (CheckpointState kept : job.completed()) {
              if (made != null && !made.kind().isSavepoint() && kept.kind().isSavepoint()) {
                JobState next =
                    Tampered.with(
                        step.next().existing(job.id()),
                        made,
                        made.status(),
                        made.tasks(),
                        kept.id());
                return new Step(step.next().with(next), step.outcomes(), List.of());
              }
            }
          }
          return step;
        },
        "base");
  }

  private static CheckpointId made(Step step) {
    return new CheckpointId(((Outcome.Accepted) step.outcomes().get(0)).id());
  }
}
