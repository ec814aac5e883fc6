package io.cairn.agent.snapshot;

import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a task's snapshot can reuse from one checkpoint.
 *
 * @param own the task's own snapshot, or null if there is none
 * @param rescaledFrom the snapshots of the old tasks from which a rescale has built the task
 */
record Reusable(@Nullable StoredSnapshot own, List<StoredSnapshot> rescaledFrom) {
  static final Reusable NONE = new Reusable(null, List.of());

  static Reusable of(StoredSnapshot own) {
    return new Reusable(own, List.of());
  }
}
