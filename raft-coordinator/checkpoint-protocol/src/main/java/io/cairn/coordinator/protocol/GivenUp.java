package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checkpoint ids that must never be restored, although the store may have their metadata, or may
 * still get it from a former leader or from an agent.
 *
 * @param first the lowest of the ids
 * @param last the highest of them
 */
public record GivenUp(CheckpointId first, CheckpointId last) {
  /**
   * Returns the ended checkpoints that a restore from the store alone would prefer to the restore
   * point, and whose files are not yet known to be deleted. Each range reaches down to the next
   * checkpoint that has not ended, so it also covers those that have been forgotten.
   */
  public static List<GivenUp> of(JobCheckpoints state) {
    Map<CheckpointId, GivenUp> ranges = new TreeMap<>();
    CheckpointId alive = state.newestCompleted();
    for (CheckpointState one : state.live().tailMap(alive, false).values()) {
      if (!one.status().hasEnded()) {
        alive = one.id();
      } else if (one.mayBeWholeInStore()) {
        ranges.put(alive, new GivenUp(alive.next(), one.id()));
      }
    }
    return List.copyOf(ranges.values());
  }

  /**
   * Returns all that the next attempt rolls back, and that the store may show. After a return to an
   * older checkpoint, that includes the newer savepoints.
   */
  public static Optional<GivenUp> byNextAttempt(JobCheckpoints state) {
    CheckpointId point = state.newestCompleted();
    return state.live().tailMap(point, false).values().stream()
        .filter(one -> one.mayBeWholeInStore() && !one.status().isUnfinished())
        .map(CheckpointState::id)
        .max(CheckpointId::compareTo)
        .map(newest -> new GivenUp(point.next(), newest));
  }

  /** Returns whether the id is one of these. */
  public boolean covers(CheckpointId id) {
    return id.compareTo(first) >= 0 && id.compareTo(last) <= 0;
  }
}
