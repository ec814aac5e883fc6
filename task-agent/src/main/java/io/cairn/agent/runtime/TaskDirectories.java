package io.cairn.agent.runtime;

import java.nio.file.Path;

/** Names the local directories of an attempt's tasks. Implementations must be thread-safe. */
public interface TaskDirectories {

  /**
   * Returns the directory for a task's state, which no other attempt uses. It is either new or
   * holds the restored state.
   */
  Path state(int task);

  /**
   * Returns the directory for a snapshot, on the same file system as the state. The directory must
   * not exist yet, but its parent must.
   */
  Path snapshot(int task, long checkpointId);

  /** Returns the directory in which a sink spools output for its store. It may not exist yet. */
  default Path spool(int task) {
    return state(task).resolveSibling("spool-" + task);
  }
}
