package io.cairn.statereader;

import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.List;

/**
 * Says where the snapshots of one operator are in a checkpoint.
 *
 * @param keyGroups the job's number of key groups
 * @param jobRoot the directory against which the paths in the handles are resolved
 * @param tasks the handle of each task, in the order of the instances
 */
public record StoredOperator(String id, int keyGroups, String jobRoot, List<StoredSnapshot> tasks) {
  /** Copies the list. */
  public StoredOperator {
    tasks = List.copyOf(tasks);
  }

  /** Returns a task's name, such as {@code count/3}. */
  public String taskName(int instance) {
    return id + "/" + instance;
  }

  /** Returns the size of all snapshots. */
  public long stateBytes() {
    return tasks.stream().mapToLong(StoredSnapshot::stateBytes).sum();
  }
}
