package io.cairn.agent.runtime;

import io.cairn.agent.Directories;
import io.cairn.agent.task.Task;
import io.cairn.api.bare.StoredJob;
import io.cairn.storage.state.database.StateResources;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Opens the snapshots of a checkpoint outside an agent, in a temporary directory. That directory
 * needs room for the snapshots that are open at the same time.
 */
public final class OfflineJob implements StoredJob, Closeable {
  private static final long BLOCK_CACHE_BYTES = 32L << 20;
  private static final long WRITE_BUFFER_BYTES = 16L << 20;

  /** Knows where the snapshots of the checkpoint are. */
  @FunctionalInterface
  public interface Snapshots {
    /** Writes the files of a task's snapshot into a directory that does not exist yet. */
    void copy(String operatorId, int instance, Path target) throws IOException;
  }

  private final Path directory = Files.createTempDirectory("cairn-offline-");
  private final StateResources resources =
      new StateResources(BLOCK_CACHE_BYTES, WRITE_BUFFER_BYTES);
  private final CopiedSnapshots copies;

  /**
   * Describes a checkpoint without reading any of its snapshots.
   *
   * @param keyGroups the job's number of key groups
   * @param parallelisms the parallelism of each operator in the checkpoint
   */
  public OfflineJob(int keyGroups, Map<String, Integer> parallelisms, Snapshots snapshots)
      throws IOException {
    copies =
        new CopiedSnapshots(directory, resources, keyGroups, Map.copyOf(parallelisms), snapshots);
  }

  @Override
  public int parallelism(String operatorId) {
    return copies.parallelism(operatorId);
  }

  @Override
  public Task open(String operatorId, int instance) throws IOException {
    return copies.open(operatorId, instance);
  }

  /** Deletes the temporary directory. All tasks must be closed first. */
  @Override
  public void close() throws IOException {
    try {
      resources.close();
    } finally {
      Directories.delete(directory);
    }
  }
}
