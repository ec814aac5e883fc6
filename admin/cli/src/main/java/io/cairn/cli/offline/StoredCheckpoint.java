package io.cairn.cli.offline;

import io.cairn.agent.runtime.OfflineJob;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.store.DamagedMetadataException;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.SnapshotNeeds;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint as its metadata file describes it. Reading the file needs no cluster. An instance is
 * immutable.
 *
 * @param jobRoot the directory against which the paths of the checkpoint's data files are resolved.
 *     It is the job's directory for a checkpoint, and the savepoint's own directory for a
 *     savepoint.
 * @param directory the checkpoint's directory
 */
public record StoredCheckpoint(String jobRoot, String directory, StoredMetadata metadata) {

  /** A task's name, such as {@code count/3}, and the location of its snapshot. */
  public record Task(String name, StoredSnapshot snapshot) {}

  /**
   * Reads a checkpoint's metadata file. The file exists only after the cluster has completed the
   * checkpoint and has given the file its final name.
   *
   * @throws CorruptSnapshotException if the metadata file is missing or damaged; the message names
   *     the file
   * @throws IOException if the store cannot be read right now
   */
  public static StoredCheckpoint read(BlobStore store, String jobRoot, String directory)
      throws IOException {
    return read(new StoreReader(store), jobRoot, directory);
  }

  /** Reads a completed checkpoint as this reader has seen it. */
  public static StoredCheckpoint read(StoreReader reader, String jobRoot, String directory)
      throws IOException {
    FoundCheckpoint found = find(reader, directory);
    // The store shows the completion of a frequent checkpoint only with the acks of the next one.
    if (found == null
        || (!found.completed()
            && reader.status(directory) != StoreReader.Status.PENDING_WITHOUT_FILE)) {
      boolean pending = reader.status(directory) != StoreReader.Status.ABSENT;
      throw corrupt(
          directory, pending ? "is missing: the checkpoint was not published" : "is missing");
    }
    return new StoredCheckpoint(jobRoot, directory, found.metadata());
  }

  /** Works like {@link #read}, but also reads pending metadata. The directory may have none. */
  public static Optional<StoredCheckpoint> readEvenIfPending(
      StoreReader reader, String jobRoot, String directory) throws IOException {
    return Optional.ofNullable(find(reader, directory))
        .map(found -> new StoredCheckpoint(jobRoot, directory, found.metadata()));
  }

  private static @Nullable FoundCheckpoint find(StoreReader reader, String directory)
      throws IOException {
    try {
      return reader.read(directory);
    } catch (DamagedMetadataException e) {
      throw corrupt(directory, e.problem());
    }
  }

  /** Returns the tasks in the order of the job's graph. */
  public List<Task> tasks() throws CorruptSnapshotException {
    JobGraph graph = metadata.spec().graph();
    List<Task> tasks = new ArrayList<>();
    for (int i = 0; i < metadata.handles().size(); i++) {
      try {
        tasks.add(new Task(graph.taskName(i), SnapshotNeeds.of(metadata.handles().get(i))));
      } catch (IllegalArgumentException e) {
        throw new CorruptSnapshotException(
            StorePaths.metadata(directory),
            0,
            graph.taskName(i),
            "the task's snapshot handle is invalid: " + e.getMessage());
      }
    }
    return tasks;
  }

  /** Returns the snapshots of each operator, in the order of the job's graph. */
  public List<StoredOperator> operators() throws CorruptSnapshotException {
    JobGraph graph = metadata.spec().graph();
    List<StoredSnapshot> snapshots = tasks().stream().map(Task::snapshot).toList();
    List<StoredOperator> operators = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : graph.operators()) {
      List<StoredSnapshot> own = snapshots.subList(first, first + node.parallelism());
      operators.add(new StoredOperator(node.id(), graph.keyGroups(), jobRoot, own));
      first += node.parallelism();
    }
    return operators;
  }

  /** Gives access to the state of a job of bare operators. The caller closes the result. */
  public OfflineJob open(BlobStore store) throws IOException {
    JobGraph graph = metadata.spec().graph();
    Map<String, Integer> parallelisms = new HashMap<>();
    graph.operators().forEach(operator -> parallelisms.put(operator.id(), operator.parallelism()));
    Map<String, StoredSnapshot> snapshots = new HashMap<>();
    tasks().forEach(task -> snapshots.put(task.name(), task.snapshot()));
    return new OfflineJob(
        graph.keyGroups(),
        parallelisms,
        (operator, instance, target) -> {
          String task = operator + "/" + instance;
          StoredSnapshot snapshot = Objects.requireNonNull(snapshots.get(task), task);
          new SnapshotRestore(store)
              .restore(new RestoreRequest(jobRoot, task, snapshot, target, null));
          CompletenessCheck.check(target, task);
        });
  }

  /**
   * Checks that a task's snapshot holds every state that the task had.
   *
   * @throws io.cairn.storage.snapshot.CorruptSnapshotException if it does not
   */
  public void checkComplete(BlobStore store, Task task) throws IOException {
    try (SnapshotReader reader = new SnapshotReader(store, jobRoot, BlockCopies.none())) {
      new StoredRows(reader, task.name(), task.snapshot()).checkComplete();
    }
  }

  private static CorruptSnapshotException corrupt(String directory, String problem) {
    return new CorruptSnapshotException(StorePaths.metadata(directory), 0, "", problem);
  }
}
