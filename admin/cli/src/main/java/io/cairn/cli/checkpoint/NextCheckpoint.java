package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import java.util.OptionalLong;

/**
 * Picks the checkpoint to watch when the user names none. That is the checkpoint in progress or, if
 * there is none, the next one to begin. This class has no side effects.
 *
 * <p>A short checkpoint can begin and end between two polls, so it is never seen in progress. Such
 * a checkpoint is recognized by its id, which is higher than any id that the previous poll saw.
 *
 * @param seen the highest id that the previous poll saw, or a negative number before the first poll
 */
record NextCheckpoint(long seen) {
  /** The number of rows to request from {@code GET jobs/JOB/checkpoints}. */
  static final int ROWS = 20;

  static final NextCheckpoint UNSEEN = new NextCheckpoint(-1);

  /**
   * Returns the oldest checkpoint in the list that is in progress or began after the previous poll.
   */
  OptionalLong in(CheckpointHistory list) {
    OptionalLong next = OptionalLong.empty();
    for (CheckpointInfo row : list.checkpoints()) { // The newest comes first.
      long id = row.id();
      if (!row.hasEnded() || (seen >= 0 && id > seen)) {
        next = OptionalLong.of(id);
      }
    }
    return next;
  }

  /** Returns the state for the next poll, after {@link #in} found no checkpoint in this list. */
  NextCheckpoint after(CheckpointHistory list) {
    return new NextCheckpoint(
        Math.max(
            Math.max(0, seen), list.checkpoints().isEmpty() ? 0 : list.checkpoints().get(0).id()));
  }
}
