package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.List;
import java.util.function.Predicate;

/**
 * Says which completed checkpoints stay. Savepoints are not counted, and always stay.
 *
 * @param count how many of the newest ones stay; at least 1
 * @param kept the older ones that stay too, because the caller may want to go back to them
 */
public record Retention(long count, Predicate<CheckpointId> kept) {
  /** Returns the completed checkpoints that are older than the newest {@code count}. */
  public List<CheckpointState> surplus(JobCheckpoints state) {
    List<CheckpointState> retained = state.retained();
    return retained.subList(0, (int) Math.max(0, retained.size() - count));
  }
}
