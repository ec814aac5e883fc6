package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.storage.snapshot.LocalSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directories of a job that runs in this process. A task keeps its state in a directory such as
 * {@code attempt-1/task-3}. It writes each snapshot to a directory such as {@code
 * checkpoint-7/task-3}. The attempt is a number that grows with each restart of the job.
 */
record LocalDirectories(Path root, long attempt) implements TaskDirectories {
  Path ofCheckpoint(long checkpointId) {
    return root.resolve("checkpoint-" + checkpointId);
  }

  @Override
  public Path state(int task) {
    return root.resolve("attempt-" + attempt).resolve("task-" + task);
  }

  @Override
  public Path snapshot(int task, long checkpointId) {
    try {
      return Files.createDirectories(ofCheckpoint(checkpointId)).resolve("task-" + task);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a small snapshot from memory to its directory, where a later attempt can find it. */
  void keep(LocalSnapshot snapshot) throws IOException {
    if (snapshot.isInMemory()) {
      Path small = Files.createDirectories(snapshot.directory());
      Files.write(small.resolve(LocalSnapshot.TASK_STATE_FILE), snapshot.content().toByteArray());
    }
  }

  void forget(long checkpointId) {
    try {
      Directories.delete(ofCheckpoint(checkpointId));
    } catch (IOException e) {
      // The directory is deleted later, together with the root directory.
    }
  }
}
