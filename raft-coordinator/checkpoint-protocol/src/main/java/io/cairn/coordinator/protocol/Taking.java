package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import org.jspecify.annotations.Nullable;

/** The commands that begin a checkpoint, and that follow its tasks until they acknowledge. */
public sealed interface Taking extends Command {
  /**
   * Begins a checkpoint with the next id. The protocol is safe with any number of unfinished
   * checkpoints, so it leaves their limit to the caller.
   *
   * @param buildsOn the checkpoint that the tasks continue, or NONE for a full checkpoint
   */
  record Request(
      CheckpointKind kind,
      Attempt attempt,
      int taskCount,
      CheckpointId buildsOn,
      long wallMillis,
      @Nullable SavepointInfo savepoint,
      CheckpointState.Context context)
      implements Taking {
    @Override
    public StepResult step(JobCheckpoints before, long nowMillis) {
      return add(Begin.ifReserved(before, nowMillis), nowMillis);
    }

    private StepResult add(JobCheckpoints state, long nowMillis) {
      CheckpointId id = state.lastId().next();
      CheckpointState requested = CheckpointState.requested(id, this, base(state), nowMillis);
      return StepResult.to(state.withLastId(id).with(requested));
    }

    /**
     * Returns the checkpoint whose files the new one may reuse. A savepoint has no base and is no
     * base, because a user may move or delete it. A checkpoint with missing files is no base.
     */
    private CheckpointId base(JobCheckpoints state) {
      CheckpointState wanted = state.get(buildsOn);
      boolean unfit =
          wanted != null && (wanted.kind().isSavepoint() || state.files().lacks(wanted.segments()));
      return kind.isSavepoint() || unfit ? CheckpointId.NONE : buildsOn;
    }
  }

  /**
   * Begins the {@linkplain JobCheckpoints#reserved reserved} checkpoint, which the agents may have
   * taken already. A command that needs the next id, or that aborts all checkpoints, does this
   * first.
   *
   * @param requestedMillis the caller's clock when the checkpoint was due
   * @param context data that says that the checkpoint stores its acks
   */
  record Begin(
      CheckpointId id, long requestedMillis, long wallMillis, CheckpointState.Context context)
      implements Taking {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      if (id.isNone() || !id.equals(state.reserved())) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      CheckpointState last = state.existing(state.lastId());
      return new Request(
              CheckpointKind.PERIODIC,
              last.attempt(),
              last.taskCount(),
              last.id(),
              wallMillis,
              null,
              context)
          .add(state, requestedMillis);
    }

    /** Returns the state in which the reserved checkpoint, if any, has begun now. */
    static JobCheckpoints ifReserved(JobCheckpoints state, long nowMillis) {
      if (state.reserved().isNone()) {
        return state;
      }
      CheckpointState last = state.existing(state.lastId());
      long wallMillis = last.requestedWallMillis() + nowMillis - last.requestedElapsedMillis();
      return new Begin(state.reserved(), nowMillis, wallMillis, last.context())
          .step(state, nowMillis)
          .next();
    }
  }

  /**
   * A task has begun its snapshot, or has it on its own disk if {@code local} is set. No decision
   * needs these reports. They show progress, and let a checkpoint be {@linkplain Salvage salvaged}.
   */
  record Report(
      CheckpointId id, Attempt sender, int task, boolean local, long wallMillis, TaskAttempts runs)
      implements Taking {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState open = state.get(id);
      if (open == null) {
        return StepResult.refused(state, Reason.UNKNOWN_CHECKPOINT, id);
      }
      Refusal foreign = open.fence(sender, task, runs);
      if (foreign != null) {
        return StepResult.refused(state, foreign);
      }
      TaskProgress known = open.tasks().get(task);
      if (known != null && (!local || known.phase() != SnapshotPhase.STARTED)) {
        return StepResult.refused(state, Reason.REPEATED, id);
      }
      SnapshotPhase phase = local ? SnapshotPhase.LOCAL : SnapshotPhase.STARTED;
      TaskProgress row = new TaskProgress(task, phase, local, null, SnapshotStats.NONE, wallMillis);
      CheckpointTally tally = open.tally().plusReport(known == null, local);
      TaskRows rows = open.tasks().plus(row);
      return StepResult.to(
          state.with(open.withProgress(CheckpointStatus.EXECUTING, tally, rows, open.segments())));
    }
  }

  /** A task cannot take its snapshot, so the checkpoint is aborted. */
  record Decline(CheckpointId id, Attempt sender, int task, AbortCause cause, TaskAttempts runs)
      implements Taking {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState open = state.get(id);
      if (open == null) {
        return StepResult.refused(state, Reason.UNKNOWN_CHECKPOINT, id);
      }
      Refusal foreign = open.fence(sender, task, runs);
      return foreign != null
          ? StepResult.refused(state, foreign)
          : new Decision.Abort(id, cause).step(state, nowMillis);
    }
  }

  /**
   * Marks a checkpoint whose attempt has failed, but whose uploads are worth waiting for. That
   * requires every snapshot to be on a disk, because the tasks that would take the others are gone.
   * If the command is refused, the caller aborts the checkpoint.
   *
   * @param note the caller's description of the failure
   */
  record Salvage(CheckpointId id, String note) implements Taking {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState open = state.get(id);
      if (open == null || !open.status().wantsAcks() || !open.kind().isProgress()) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      return open.tasksWithoutSnapshot().isEmpty()
          ? StepResult.to(state.with(open.salvaged(note)))
          : StepResult.refused(state, Reason.NO_LOCAL_SNAPSHOT, id);
    }
  }
}
