package io.cairn.agent.runtime;

import io.cairn.agent.Directories;
import io.cairn.agent.task.Task;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.StoredJob;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Opens the snapshots of a checkpoint, each in a copy of its own. This class is thread-safe.
 *
 * @param directory where the copies are kept while they are open
 * @param parallelisms the parallelism of each operator in the checkpoint
 */
public record CopiedSnapshots(
    Path directory,
    StateResources resources,
    int keyGroups,
    Map<String, Integer> parallelisms,
    OfflineJob.Snapshots snapshots)
    implements StoredJob {
  @Override
  public int parallelism(String operatorId) {
    return parallelisms.getOrDefault(operatorId, 0);
  }

  @Override
  public Task open(String operatorId, int instance) throws IOException {
    int parallelism = parallelism(operatorId);
    Objects.checkIndex(instance, parallelism);
    Path target = Files.createDirectories(directory).resolve("stored-" + UUID.randomUUID());
    snapshots.copy(operatorId, instance, target);
    StateSettings settings = StateSettings.of(resources, keyGroups, instance, parallelism);
    return taskOf(KeyedStateStore.open(target, settings), target);
  }

  /** Returns the state in an open store. Closing the result deletes the store's directory. */
  public static Task taskOf(KeyedStateStore store, Path directory) {
    return new OpenTask(store, directory);
  }

  private record OpenTask(KeyedStateStore store, Path directory) implements Task {
    @Override
    public <V> List<V> operatorState(String name, Serializer<V> serializer) throws IOException {
      List<byte[]> stored = store.operatorState().getList(OperatorStateNames.LIST + name);
      List<V> elements = new ArrayList<>();
      for (byte[] bytes : Objects.requireNonNullElse(stored, List.<byte[]>of())) {
        elements.add(serializer.read(new DataInputStream(new ByteArrayInputStream(bytes))));
      }
      return elements;
    }

    @Override
    public TaskBlocks blocks(String name, String schema) {
      return store.blocks(name, schema);
    }

    @Override
    public RowStore rows() {
      return store.rows();
    }

    @Override
    public boolean hasInFlightRecords() {
      return store.operatorState().names().contains(OperatorStateNames.IN_FLIGHT);
    }

    @Override
    public void close() throws IOException {
      store.close();
      Directories.delete(directory);
    }
  }
}
