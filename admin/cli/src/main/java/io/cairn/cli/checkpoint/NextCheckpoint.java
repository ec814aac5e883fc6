package io.cairn.cli.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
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
  OptionalLong in(JsonNode list) {
    OptionalLong next = OptionalLong.empty();
    for (JsonNode row : list.path("checkpoints")) { // The newest comes first.
      long id = row.path("id").asLong();
      if (!WatchedCheckpoint.hasEnded(row) || (seen >= 0 && id > seen)) {
        next = OptionalLong.of(id);
      }
    }
    return next;
  }

  /** Returns the state for the next poll, after {@link #in} found no checkpoint in this list. */
  NextCheckpoint after(JsonNode list) {
    return new NextCheckpoint(
        Math.max(Math.max(0, seen), list.path("checkpoints").path(0).path("id").asLong()));
  }
}
