package io.cairn.local;

import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.snapshot.Directories;
import io.cairn.storage.snapshot.LocalSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Where the tasks of a run keep their files: {@code attempt-1/task-3}, {@code checkpoint-7/task-3}.
 */
record LocalDirectories(Path root, long attempt) implements TaskDirectories {
  private Path ofCheckpoint(long checkpointId) {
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

  /** Writes what is small, and in memory, to where a later attempt looks for it. */
  void keep(LocalSnapshot snapshot) throws IOException {
    if (snapshot.isInMemory()) {
      Path small = Files.createDirectories(snapshot.directory());
      Files.write(small.resolve(LocalSnapshot.TASK_STATE_FILE), snapshot.content().toByteArray());
    }
  }

  /** Gives a task the state that a checkpoint has of it. */
  void restore(int task, long checkpointId) throws IOException {
    Directories.copy(ofCheckpoint(checkpointId).resolve("task-" + task), state(task));
  }

  void forget(long checkpointId) {
    try {
      Directories.delete(ofCheckpoint(checkpointId));
    } catch (IOException e) {
      // It goes with all the others.
    }
  }
}
