package io.cairn.flink.adapter.operatorstate;

import io.cairn.agent.Directories;
import io.cairn.api.JobArguments;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.TaskBlocks;
import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.rescale.RescaleRequest;
import io.cairn.storage.state.rescale.StatePart;
import io.cairn.storage.state.value.KeyGroups;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The tasks of one operator on real stores, which a test can restart at any parallelism. */
final class StoredTasks implements AutoCloseable {
  private static final int KEY_GROUPS = 128;

  private final StateResources resources = StateResources.ofDefaultSizes();
  private final Path root;
  private final List<Task> tasks = new ArrayList<>();
  private int directories;

  StoredTasks(Path root) {
    this.root = root;
  }

  /** Takes a snapshot of the current tasks, if there are any, and starts new ones from it. */
  List<Task> restart(int parallelism) throws IOException {
    List<Path> snapshots = new ArrayList<>();
    for (Task task : tasks) {
      LocalSnapshot snapshot = task.store().snapshotLocal(directory());
      if (snapshot.isInMemory()) {
        Files.write(
            Files.createDirectories(snapshot.directory()).resolve(LocalSnapshot.TASK_STATE_FILE),
            snapshot.content().toByteArray());
      }
      snapshots.add(snapshot.directory());
      task.store().close();
    }
    tasks.clear();
    for (int i = 0; i < parallelism; i++) {
      tasks.add(new Task(restore(snapshots, i, parallelism), i, parallelism));
    }
    return List.copyOf(tasks);
  }

  private KeyedStateStore restore(List<Path> snapshots, int instance, int parallelism)
      throws IOException {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, instance, parallelism);
    if (snapshots.isEmpty()) {
      return KeyedStateStore.open(directory(), settings);
    }
    if (snapshots.size() == parallelism) {
      return KeyedStateStore.open(snapshots.get(instance), settings);
    }
    List<StatePart> parts = new ArrayList<>();
    for (Path snapshot : snapshots) {
      Path copy = directory();
      Directories.copy(snapshot, copy);
      parts.add(new StatePart(copy, KeyGroups.rangeOf(parts.size(), KEY_GROUPS, snapshots.size())));
    }
    return KeyedStateStore.openRescaled(
        new RescaleRequest(directory(), settings, instance, parallelism, parts));
  }

  private Path directory() {
    return root.resolve(Integer.toString(directories++));
  }

  @Override
  public void close() {
    tasks.forEach(task -> task.store().close());
    resources.close();
  }

  record Task(KeyedStateStore store, int instance, int parallelism) implements TaskContext {
    @Override
    public <V> OperatorState<V> operatorState(
        String name, Serializer<V> serializer, OperatorState.Redistribution redistribution) {
      return new StoredList<>(
          store.operatorState(),
          name,
          serializer,
          redistribution == OperatorState.Redistribution.SPLIT
              ? OperatorStateStore.Redistribution.SPLIT
              : OperatorStateStore.Redistribution.UNION);
    }

    @Override
    public TaskBlocks blocks(String name, String schema) {
      return store.blocks(name, schema);
    }

    @Override
    public long jobId() {
      return 1;
    }

    @Override
    public long attempt() {
      return 1;
    }

    @Override
    public String operatorId() {
      return "chain";
    }

    @Override
    public JobArguments arguments() {
      throw new UnsupportedOperationException();
    }

    @Override
    public KeyGroupRange keyGroups() {
      return KeyGroups.rangeOf(instance, KEY_GROUPS, parallelism);
    }

    @Override
    public Optional<byte[]> restored() {
      return Optional.empty();
    }

    @Override
    public BlobStore openBlobStore(URI uri) {
      throw new UnsupportedOperationException();
    }
  }

  private record StoredList<V>(
      OperatorStateStore store,
      String name,
      Serializer<V> serializer,
      OperatorStateStore.Redistribution redistribution)
      implements OperatorState<V> {
    @Override
    public List<V> get() {
      List<V> elements = new ArrayList<>();
      try {
        for (byte[] bytes : Objects.requireNonNullElse(store.getList(name), List.<byte[]>of())) {
          elements.add(serializer.read(new DataInputStream(new ByteArrayInputStream(bytes))));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return elements;
    }

    @Override
    public void add(V element) {
      List<V> elements = get();
      elements.add(element);
      set(elements);
    }

    @Override
    public void set(List<? extends V> elements) {
      List<byte[]> written = new ArrayList<>();
      try {
        for (V element : elements) {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          serializer.write(element, new DataOutputStream(bytes));
          written.add(bytes.toByteArray());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      store.putList(name, redistribution, written);
    }
  }
}
