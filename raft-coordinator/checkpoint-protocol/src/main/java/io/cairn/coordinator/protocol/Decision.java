package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.function.Predicate;

/**
 * The commands that complete or abort checkpoints. Only an unfinished checkpoint can be decided, so
 * the first decision in the log is the only one.
 */
public sealed interface Decision extends Command {
  /**
   * The leader has stored the metadata of a COMMITTING checkpoint. Any leader may say so, also a
   * former one, because all of them write the same bytes. With the stamp {@link
   * MetadataStamp#IN_SEGMENTS}, the agents have stored all acks instead, and the next id is
   * reserved.
   *
   * @param lacksReplicas whether the store has fewer replicas of the metadata than it should
   * @param note the caller's explanation for the older checkpoints, which are aborted
   */
  record Complete(
      CheckpointId id,
      MetadataStamp metadata,
      boolean lacksReplicas,
      Retention retention,
      String note)
      implements Decision {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState open = state.get(id);
      if (open == null || open.status() != CheckpointStatus.COMMITTING) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      if (metadata.length() <= 0
          || (metadata.equals(MetadataStamp.IN_SEGMENTS) && !open.context().storesAcks())) {
        return StepResult.refused(state, Reason.EMPTY_METADATA, id);
      }
      if (state.files().lacks(open.segments())) {
        return StepResult.refused(state, Reason.MISSING_SEGMENT, id);
      }
      // COMMIT POINT: the log entry with this command completes the checkpoint.
      Draft draft = new Draft(state, nowMillis);
      draft.complete(lacksReplicas ? open.withFileLackingReplicas() : open, metadata);
      // The savepoint of a running job stands apart: no sink commits it while the attempt lasts.
      if (open.kind().isProgress()) {
        draft.restoreFrom(id);
        draft.releaseIfUnpinned(open.base());
        draft.abortOlder(id, note);
        draft.retain(retention);
      }
      return draft.done();
    }
  }

  /** Aborts an unfinished checkpoint. */
  record Abort(CheckpointId id, AbortCause cause) implements Decision {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState open = state.get(id);
      if (open == null || !open.status().isUnfinished()) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      Draft draft = new Draft(state, nowMillis);
      draft.abort(open, cause);
      return draft.done();
    }
  }

  /**
   * Aborts some of the unfinished and reserved checkpoints, oldest first. There need not be any.
   */
  record AbortAll(Which which, AbortCause cause) implements Decision {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      Draft draft = new Draft(Taking.Begin.ifReserved(state, nowMillis), nowMillis);
      draft.abortAll(which, cause);
      return draft.done();
    }
  }

  /** A choice among the unfinished checkpoints. */
  enum Which implements Predicate<CheckpointState> {
    /** Those that cannot complete without their tasks. */
    AWAITING_ACKS,
    /** Those that a restart would restore, even if they are COMMITTING. */
    PROGRESS,
    /** Those with which the job was to stop. */
    FINAL_SAVEPOINTS,
    /** All of them. */
    ALL;

    @Override
    public boolean test(CheckpointState open) {
      return switch (this) {
        case AWAITING_ACKS -> open.status().wantsAcks();
        case PROGRESS -> open.kind().isProgress();
        case FINAL_SAVEPOINTS -> open.kind() == CheckpointKind.FINAL_SAVEPOINT;
        case ALL -> true;
      };
    }
  }

  /**
   * The job gets a new attempt. No checkpoint of an earlier attempt may become the restore point
   * after that, or sinks would commit output that the new attempt writes again. So all are aborted,
   * apart from a COMMITTING savepoint, which needs no task and is no restore point.
   *
   * @param expected the newest completed checkpoint for which the leader has planned the attempt
   */
  record BeginAttempt(CheckpointId expected) implements Decision {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      if (!state.newestCompleted().equals(expected)) {
        return StepResult.refused(state, Reason.OUTDATED, state.newestCompleted());
      }
      // A checkpoint that may be whole in the store must be aborted and marked before this command.
      for (CheckpointState open : Taking.Begin.ifReserved(state, nowMillis).unfinished()) {
        if (open.mayBeWholeInStore() && open.kind().isProgress()) {
          return StepResult.refused(state, Reason.COMMITTING, open.id());
        }
      }
      AbortCause cause = AbortCause.of(AbortReason.NEWER_ATTEMPT, "");
      return new AbortAll(Which.AWAITING_ACKS, cause).step(state, nowMillis);
    }
  }
}
