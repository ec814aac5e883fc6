package io.cairn.agent.snapshot;

import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.uploads.SnapshotId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Names the local directories of the tasks in one failover region of a job. Each attempt, which is
 * one run of these tasks between restarts, gets new directories. This class is thread-safe.
 */
public final class AttemptDirectories implements TaskDirectories {

  private final Path root;
  private final LocalSnapshots local;
  private final long jobId;
  private final long attempt;

  /**
   * Names the directories of an attempt, without creating them.
   *
   * @param work the agent's directory for the state of running tasks
   */
  public AttemptDirectories(Path work, LocalSnapshots local, long jobId, long attempt, int region) {
    this.root = work.resolve("job-" + jobId + "-a" + attempt + "-p" + region);
    this.local = local;
    this.jobId = jobId;
    this.attempt = attempt;
  }

  /**
   * Returns the directory with the state of these tasks. It can be deleted when they have ended.
   */
  public Path root() {
    return root;
  }

  @Override
  public Path state(int task) {
    return root.resolve("task-" + task);
  }

  @Override
  public Path snapshot(int task, long checkpointId) {
    try {
      return local.newDirectory(new SnapshotId(jobId, attempt, checkpointId, task));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot create the directory for the snapshot of task "
              + task
              + ", checkpoint "
              + checkpointId,
          e);
    }
  }
}
