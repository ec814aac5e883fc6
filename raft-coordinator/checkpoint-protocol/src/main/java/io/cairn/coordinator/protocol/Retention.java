package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.CheckpointId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Says which completed checkpoints stay. Savepoints are not counted, and always stay. So does the
 * newest checkpoint that has all its replicas, because one lost disk may take all newer ones.
 *
 * @param count how many of the newest ones stay; at least 1
 * @param kept the older ones that stay too, because the caller may want to go back to them
 */
public record Retention(long count, Predicate<CheckpointId> kept) {
  /** Refuses a count with which the restore point would go. */
  public Retention {
    if (count < 1) {
      throw new IllegalArgumentException("at least one checkpoint must stay, not " + count);
    }
  }

  /**
   * Returns the completed checkpoints that are neither among the newest nor needed for replicas.
   */
  public List<CheckpointState> surplus(JobCheckpoints state) {
    List<CheckpointState> retained = state.retained();
    int older = (int) Math.max(0, retained.size() - count);
    int replicated = retained.size() - 1;
    while (replicated >= 0 && retained.get(replicated).lacksReplicas()) {
      replicated--;
    }
    List<CheckpointState> surplus = new ArrayList<>(retained.subList(0, older));
    if (replicated >= 0 && replicated < older) {
      surplus.remove(replicated);
    }
    return surplus;
  }
}
