package io.cairn.agent.runtime;

import java.nio.file.Path;

/** Names the local directories of an attempt's tasks. Implementations must be thread-safe. */
public interface TaskDirectories {

  /**
   * Returns the directory for a task's state. No other attempt uses this directory. It is either
   * new, or it holds the restored state.
   */
  Path state(int task);

  /**
   * Returns the directory for a snapshot, on the same file system as the state. The directory must
   * not exist yet, but its parent must.
   */
  Path snapshot(int task, long checkpointId);

  /**
   * Returns the directory in which a sink keeps output until it has been written to the external
   * system. The directory might not exist yet.
   */
  default Path spool(int task) {
    return state(task).resolveSibling("spool-" + task);
  }
}
