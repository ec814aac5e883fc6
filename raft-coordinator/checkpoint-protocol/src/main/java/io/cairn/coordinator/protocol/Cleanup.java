package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.Refusal.Reason;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;

/**
 * The commands that give up checkpoints and files. The log first says that a file is to go, the
 * leader then deletes it, and the log finally records that it is gone. A change of leader between
 * these steps therefore leaks nothing.
 */
public sealed interface Cleanup extends Command {
  /** Subsumes the checkpoints that a changed retention no longer keeps. */
  record Retain(Retention retention) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      Draft draft = new Draft(state, nowMillis);
      draft.retain(retention);
      return draft.done();
    }
  }

  /**
   * Subsumes a completed checkpoint or savepoint at a user's request. The caller has made sure that
   * no other job starts from it.
   *
   * @param jobEnded whether the job will never restart, so that its restore point may go too
   */
  record Delete(CheckpointId id, String who, boolean jobEnded) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState completed = state.get(id);
      if (completed == null || completed.status() != CheckpointStatus.COMPLETED) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      if (!jobEnded && id.equals(state.newestCompleted())) {
        return StepResult.refused(state, Reason.RESTORE_POINT, id);
      }
      Draft draft = new Draft(state, nowMillis);
      draft.subsume(completed.deletedBy(who));
      return draft.done();
    }
  }

  /** The leader has deleted condemned segments, and the metadata of checkpoints that have ended. */
  record FilesDeleted(List<SegmentPath> segments, List<CheckpointId> checkpoints)
      implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      JobCheckpoints next = state.withFiles(state.files().minusDeleted(segments));
      boolean changed = next.files().condemned().size() < state.files().condemned().size();
      for (CheckpointId id : checkpoints) {
        CheckpointState ended = next.get(id);
        if (ended != null && ended.status().isDiscardable() && ended.segments().size() == 0) {
          next = next.with(ended.withStatus(CheckpointStatus.DISCARDED));
          changed = true;
        }
      }
      return changed
          ? StepResult.to(next)
          : StepResult.refused(state, Reason.REPEATED, CheckpointId.NONE);
    }
  }

  /**
   * Something outside Cairn has deleted or damaged these segments, and no others. No checkpoint
   * completes or builds on them. The caller aborts those that {@linkplain JobCheckpoints#isDoomed
   * are doomed} by that.
   */
  record FilesMissing(List<SegmentPath> segments) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      JobFiles files = state.files().missing(segments);
      return files.missing().all().equals(state.files().missing().all())
          ? StepResult.refused(state, Reason.REPEATED, CheckpointId.NONE)
          : StepResult.to(state.withFiles(files));
    }
  }

  /** Replaces the caller's own data about a checkpoint. No rule of the protocol reads that data. */
  record Annotate(CheckpointId id, CheckpointState.Context context) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState known = state.get(id);
      return known == null
          ? StepResult.refused(state, Reason.WRONG_STATUS, id)
          : StepResult.to(state.with(known.withContext(context)));
    }
  }

  /** Drops the rows of the tasks from a checkpoint that has ended, to save memory. */
  record DropRows(CheckpointId id) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState ended = state.get(id);
      return ended == null || !ended.status().hasEnded()
          ? StepResult.refused(state, Reason.WRONG_STATUS, id)
          : StepResult.to(state.with(ended.withoutRows()));
    }
  }

  /**
   * Drops a checkpoint that has ended. It stays while it holds segments for an unfinished
   * checkpoint, and a savepoint stays until its directory has been deleted.
   *
   * @param mayRestart whether the job may get another attempt. What it has {@linkplain GivenUp
   *     given up} is then remembered until the store shows that
   */
  record Forget(CheckpointId id, boolean mayRestart) implements Cleanup {
    @Override
    public StepResult step(JobCheckpoints state, long nowMillis) {
      CheckpointState ended = state.get(id);
      if (ended == null || !ended.status().hasEnded()) {
        return StepResult.refused(state, Reason.WRONG_STATUS, id);
      }
      boolean unmarked =
          mayRestart && GivenUp.of(state).stream().anyMatch(ids -> ids.last().equals(id));
      return ended.segments().size() > 0 || ended.hasOwnDirectory() || unmarked
          ? StepResult.refused(state, Reason.HAS_FILES, id)
          : StepResult.to(state.without(id));
    }
  }
}
