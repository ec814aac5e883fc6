package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands for a job that does not simply continue from its own newest checkpoint. No task of
 * the job goes on after them: the caller begins a new attempt.
 */
public sealed interface Recovery extends Command {
  /**
   * Makes an older checkpoint the restore point, and subsumes the newer ones. The sinks will repeat
   * what they have committed since, so the caller needs a user's consent, or a job without sinks.
   */
  record GoBack(CheckpointId to) implements Recovery {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      if (!state.isCompleted(to)) {
        return StepResult.refused(state, Reason.WRONG_STATUS, to);
      }
      Draft draft = new Draft(state, nowMillis);
      draft.restoreFrom(to);
      for (CheckpointState newer : state.retained()) {
        if (newer.id().compareTo(to) > 0) {
          draft.subsume(newer);
        }
      }
      return draft.done();
    }
  }

  /**
   * Makes a savepoint the restore point, because it is newer than the newest checkpoint. The next
   * attempt then commits the output in the savepoint. From an older checkpoint it would roll that
   * output back, and no job could start from the savepoint any more.
   *
   * @param note the caller's explanation for the older checkpoints, which are aborted
   */
  record GoForward(CheckpointId to, String note) implements Recovery {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      if (!state.isCompleted(to) || to.compareTo(state.newestCompleted()) <= 0) {
        return StepResult.refused(state, Reason.WRONG_STATUS, to);
      }
      Draft draft = new Draft(state, nowMillis);
      draft.restoreFrom(to);
      draft.abortOlder(to, note);
      return draft.done();
    }
  }

  /** Makes later ids greater than {@code used}, which another job or a lost log may have used. */
  record SkipIds(CheckpointId used) implements Recovery {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      return StepResult.to(used.compareTo(state.lastId()) > 0 ? state.withLastId(used) : state);
    }
  }

  /** A completed checkpoint as its metadata describes it, with one ack for each task. */
  record Stored(
      CheckpointId id,
      CheckpointKind kind,
      Attempt attempt,
      List<Ack> acks,
      long requestedWallMillis,
      MetadataStamp metadata,
      @Nullable SavepointInfo savepoint,
      CheckpointState.Context context) {}

  /**
   * Replaces all checkpoints by those in the blob store, because the log was restored from an old
   * copy. What the old log knew of files is dropped, including what it had condemned. Files that no
   * adopted checkpoint needs become orphans, and are not condemned.
   */
  record Adopt(List<Stored> stored) implements Recovery {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      JobCheckpoints next = JobCheckpoints.of(state.lastId(), state.newestCompleted());
      for (Stored each : stored) {
        next = next.with(completed(each, nowMillis));
        next = new SkipIds(each.id()).step(next, nowMillis).next();
        if (each.kind().isProgress() && each.id().compareTo(next.newestCompleted()) > 0) {
          next = next.withNewestCompleted(each.id());
        }
      }
      return StepResult.to(next.withFiles(JobFiles.of(next.values())));
    }

    private static CheckpointState completed(Stored stored, long nowMillis) {
      int tasks = stored.acks().size();
      TaskRows.Edit rows = TaskRows.empty().edit(tasks);
      SegmentSet segments = SegmentSet.EMPTY;
      long stateBytes = 0;
      for (Ack ack : stored.acks()) {
        rows.put(
            new TaskProgress(ack.task(), SnapshotPhase.ACKED, false, ack.handle(), ack.stats()));
        stateBytes += ack.handle().stateBytes();
        for (SegmentPath path : ack.handle().segments()) {
          segments = stored.kind().isSavepoint() ? segments : segments.plus(path);
        }
      }
      Taking.Request request =
          new Taking.Request(
              stored.kind(),
              stored.attempt(),
              tasks,
              CheckpointId.NONE,
              stored.requestedWallMillis(),
              stored.savepoint(),
              stored.context());
      CheckpointTally tally =
          CheckpointTally.ZERO.plusAcks(tasks, tasks, stateBytes, SnapshotStats.NONE);
      return CheckpointState.requested(stored.id(), request, CheckpointId.NONE, nowMillis)
          .withProgress(CheckpointStatus.COMMITTING, tally, rows.done(), segments)
          .completed(nowMillis, stored.metadata());
    }
  }

  /**
   * Drops a completed checkpoint whose metadata is no longer in the blob store, because lost
   * entries of the log have deleted it. Missing metadata must never cause a deletion, so its
   * segments become orphans, and are not condemned.
   */
  record Disown(CheckpointId id) implements Recovery {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState gone = state.get(id);
      if (gone == null || gone.status() != CheckpointStatus.COMPLETED) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      return StepResult.to(state.without(id).withFiles(state.files().orphaning(gone.segments())));
    }
  }
}
